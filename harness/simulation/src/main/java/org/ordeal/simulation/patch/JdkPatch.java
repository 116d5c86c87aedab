package org.ordeal.simulation.patch;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.tree.ClassNode;
import org.ordeal.simulation.net.MemorySelectorProvider;

/**
 * The patch of {@code java.base} with which a JVM can simulate. It is made from the JDK that runs
 * this class, and fits no other. All that it needs of the JDK is named in annotations: see {@code
 * JdkThreads}, {@code JdkFiles} and the package {@code hooks}.
 *
 * @param jar the changed classes of the JDK, and the kernel
 */
public record JdkPatch(Path jar) {

  /** The release whose virtual threads were read; names alone do not prove that another fits. */
  private static final int KNOWN_RELEASE = 25;

  private static final List<String> PATCHED_PACKAGES =
      List.of(
          "java/",
          "sun/nio/",
          "sun/net/",
          "jdk/internal/misc/",
          "jdk/internal/ref/",
          "jdk/internal/vm/");

  /** The JDK is not one that the simulation knows. */
  public static final class UnknownJdkException extends IOException {
    UnknownJdkException(String message) {
      super(message);
    }
  }

  /** Returns why a JDK cannot simulate, as far as its version and system tell. */
  public static Optional<String> refusal(Runtime.Version version, String system) {
    return version.feature() == KNOWN_RELEASE && system.equals("Linux")
        ? Optional.empty()
        : Optional.of(
            "The simulation needs JDK %d on Linux, and this is JDK %s on %s. The other runtimes do not depend on it."
                .formatted(KNOWN_RELEASE, version, system));
  }

  /**
   * Returns the patch for this JDK, which is made at the first call and then kept in a directory.
   *
   * @throws UnknownJdkException if the JDK has another version, or lacks a member
   */
  public static JdkPatch cachedIn(Path directory) throws IOException {
    Optional<String> refusal = refusal(Runtime.version(), System.getProperty("os.name"));
    if (refusal.isPresent()) {
      throw new UnknownJdkException(refusal.get());
    }
    Path jar = directory.resolve("java.base-" + digest() + ".jar");
    if (!Files.exists(jar)) {
      Path draft = Files.createTempFile(Files.createDirectories(directory), "draft", ".jar");
      try {
        write(draft);
        Files.move(draft, jar, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    }
    return new JdkPatch(jar);
  }

  private static String digest() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      String jdk =
          Runtime.version() + System.getProperty("java.vendor") + System.getProperty("os.arch");
      digest.update(jdk.getBytes(StandardCharsets.UTF_8));
      KernelClasses.files().values().forEach(digest::update);
      return HexFormat.of().formatHex(digest.digest(), 0, 12);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static void write(Path jar) throws IOException {
    List<ClassNode> kernel = KernelClasses.read();
    JdkRewriter rewriter = new JdkRewriter(kernel);
    try (ModuleReader base = ModuleFinder.ofSystem().find("java.base").orElseThrow().open();
        Stream<String> names = base.list();
        var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      for (String name : names.filter(JdkPatch::isPatched).toList()) {
        try (InputStream in = base.open(name).orElseThrow()) {
          ClassNode type = KernelClasses.parse(in.readAllBytes());
          if (rewriter.rewrite(type)) {
            add(out, type);
          }
        }
      }
      if (!rewriter.missing().isEmpty()) {
        throw new UnknownJdkException(
            "The simulation does not know JDK %s, which lacks %s. The other runtimes do not depend on it."
                .formatted(Runtime.version(), String.join(", ", rewriter.missing())));
      }
      for (ClassNode type : kernel) {
        add(out, type);
      }
    }
  }

  private static boolean isPatched(String name) {
    return name.endsWith(".class") && PATCHED_PACKAGES.stream().anyMatch(name::startsWith);
  }

  private static void add(ZipOutputStream jar, ClassNode type) throws IOException {

    jar.putNextEntry(new ZipEntry(type.name + ".class"));
    jar.write(KernelClasses.write(type));
  }

  /** Returns the options of a JVM that simulates. */
  public List<String> jvmOptions() {
    List<String> options = new ArrayList<>();
    options.add("--patch-module=java.base=" + jar);
    for (String name : KernelClasses.PACKAGES) {
      options.add("--add-exports=java.base/" + name.replace('/', '.') + "=ALL-UNNAMED");
    }
    options.addAll(
        List.of(
            "-Xshare:off",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-XX:+UnlockExperimentalVMOptions",
            // What follows would otherwise differ between two runs, or two machines.
            "-XX:hashCode=2",
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:ActiveProcessorCount=2",
            "--finalization=disabled",
            "-Duser.timezone=UTC",
            "-Duser.language=en",
            "-Duser.country=US",
            // No collector frees direct buffers during a trial, and none may be waited for.
            "-XX:MaxDirectMemorySize=64g",
            "-XX:+UseSerialGC",
            // The JDK's list of all threads would keep killed processes alive.
            "-Djdk.trackAllThreads=false",
            // Its cache of connections belongs to the whole JVM.
            "-Dhttp.keepAlive=false",
            "-Djava.net.preferIPv4Stack=true",
            "-Djava.nio.channels.spi.SelectorProvider=" + MemorySelectorProvider.class.getName()));
    return options;
  }
}
