package org.ordeal.cluster.image;

import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ordeal.model.store.FileTree;

/** Finds the shared libraries of this machine that native code needs, by asking {@code ldd}. */
final class SharedLibraries {
  private static final Pattern LIBRARY =
      Pattern.compile("(?m)^\\s*(?:\\S+ => )?(/\\S+) \\(0x[0-9a-f]+\\)$");
  private static final Pattern NATIVE_ENTRY = Pattern.compile(".*\\.so(\\.\\d+)*");

  /** Libraries that portable native code, such as RocksDB's, expects on every Linux. */
  private static final List<String> EXPECTED =
      List.of(
          "libstdc++.so.6",
          "libgcc_s.so.1",
          "libm.so.6",
          "libdl.so.2",
          "libpthread.so.0",
          "librt.so.1",
          "libz.so.1");

  /** Position of the processor's number in an ELF header; the number has two bytes. */
  private static final int ELF_MACHINE = 18;

  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  private SharedLibraries() {}

  /**
   * Returns the libraries, and the loader, that these files need; files that are not linked
   * dynamically need none.
   */
  static SortedSet<Path> neededBy(Collection<Path> files) throws IOException {
    List<String> command = new ArrayList<>(List.of("ldd"));
    files.forEach(file -> command.add(file.toAbsolutePath().toString()));
    Process ldd = new ProcessBuilder(command).redirectErrorStream(true).start();
    ldd.getOutputStream().close();
    return LIBRARY
        .matcher(new String(ldd.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .results()
        .map(found -> Path.of(found.group(1)))
        .collect(toCollection(TreeSet::new));
  }

  /**
   * Returns the libraries that the native code inside these jars needs.
   *
   * @param cache directory into which that code is unpacked for a moment
   */
  static SortedSet<Path> neededByJars(List<Path> classPath, Path cache) throws IOException {
    Path scratch = Files.createTempDirectory(Files.createDirectories(cache), "native");
    try (InputStream java = Files.newInputStream(JAVA)) {
      String machine = machine(java);
      List<Path> unpacked = new ArrayList<>();
      for (Path jar : classPath.stream().filter(Files::isRegularFile).toList()) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
          for (ZipEntry entry : Collections.list(zip.entries())) {
            if (NATIVE_ENTRY.matcher(entry.getName()).matches()
                && machine(zip.getInputStream(entry)).equals(machine)) {
              unpacked.add(scratch.resolve(unpacked.size() + ".so"));
              Files.copy(zip.getInputStream(entry), unpacked.getLast());
            }
          }
        }
      }
      return neededBy(unpacked);
    } finally {
      FileTree.delete(scratch);
    }
  }

  /** Returns this machine's copies of the libraries that jars may need which are not known yet. */
  static List<Path> commonlyNeeded() throws IOException {
    // They lie beside the C library, or in the same directory below /usr.
    return libc().stream()
        .flatMap(libc -> EXPECTED.stream().map(libc::resolveSibling))
        .map(library -> Files.exists(library) ? library : Path.of("/usr" + library))
        .filter(Files::exists)
        .toList();
  }

  /**
   * Returns each library by its paths in an image: the path that it has here, and one beside the C
   * library. An image has no {@code ld.so.cache} that would lead to a folder such as /opt/gcc/lib.
   */
  static SortedMap<Path, Path> placed(Collection<Path> libraries) throws IOException {
    SortedMap<Path, Path> placed = new TreeMap<>();
    libc()
        .ifPresent(
            libc ->
                libraries.forEach(one -> placed.put(libc.resolveSibling(one.getFileName()), one)));
    libraries.forEach(library -> placed.put(library, library));
    return placed;
  }

  private static Optional<Path> libc() throws IOException {
    return neededBy(List.of(JAVA)).stream().filter(file -> file.endsWith("libc.so.6")).findFirst();
  }

  private static String machine(InputStream elf) throws IOException {
    byte[] header = Arrays.copyOf(elf.readNBytes(ELF_MACHINE + 2), ELF_MACHINE + 2);
    return HexFormat.of().formatHex(header, ELF_MACHINE, header.length);
  }
}
