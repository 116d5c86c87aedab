package org.ordeal.faults.disk.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Directories that the host would not let the daemon reach by their plain path. */
class BackingPathsTest {
  private static final int NOBODY = 65_534;

  @TempDir private Path directory;

  private static Inode make(SmallDisk disk, Inode parent, String name, int mode)
      throws IOException {
    return disk.volume.names().make(parent, name, mode, 0, NOBODY, NOBODY);
  }

  @Test
  void shouldCommitATreeThatIsDeeperThanTheLongestPath() throws IOException {
    String name = "d".repeat(250);
    try (SmallDisk disk = new SmallDisk(directory, true)) {
      List<Inode> chain = new ArrayList<>(List.of(disk.volume.inode(Volume.ROOT)));
      for (int i = 0; i < 40; i++) {
        chain.add(make(disk, chain.getLast(), name, Inode.S_IFDIR | 0755));
      }
      Inode file = make(disk, chain.getLast(), "f", Inode.S_IFREG | 0644);
      disk.write(file, "deep");
      disk.sync(file);
      disk.cut(0, 0, 1);

      Inode at = disk.volume.inode(Volume.ROOT);
      chain.set(0, at);
      for (int i = 0; i < 40; i++) {
        at = Objects.requireNonNull(disk.volume.names().lookup(at, name, false), "depth " + i);
        chain.set(i + 1, at);
      }
      Inode found = Objects.requireNonNull(disk.volume.names().lookup(at, "f", false));
      disk.volume.contents().opened(found);
      assertThat(disk.read(found)).isEqualTo("deep");
      disk.volume.contents().released(found);

      disk.volume.names().remove(at, "f", false);
      for (int i = 39; i >= 0; i--) {
        disk.volume.names().remove(chain.get(i), name, true);
      }
      disk.volume.durability().commitMetadata();
      assertThat(directory.resolve("root")).isEmptyDirectory();
    }
  }

  /** A program may make a directory, a file in it, and then close the directory to itself. */
  @Test
  @Timeout(30)
  void shouldCommitWhatIsInADirectoryThatWasMadeReadOnly() throws Exception {
    assumeThat(System.getProperty("user.name")).as("may become another user").isEqualTo("root");
    Files.setAttribute(directory, "unix:uid", NOBODY);
    loadClassesBeside(Volume.class);
    loadClassesBeside(SmallDisk.class);
    FutureTask<Void> work =
        new FutureTask<>(
            () -> {
              // The kernel judges the system calls of this thread alone by this user.
              MethodHandle setfsuid =
                  Linker.nativeLinker()
                      .downcallHandle(
                          Linker.nativeLinker().defaultLookup().findOrThrow("setfsuid"),
                          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
              try {
                int ignored = (int) setfsuid.invokeExact(NOBODY);
              } catch (Throwable e) {
                throw new AssertionError(e);
              }
              closeADirectory();
              return null;
            });
    Thread.ofPlatform().start(work);
    work.get();
  }

  /** Loads them now, since the other user may have no right to read the checkout. */
  private static void loadClassesBeside(Class<?> sample) throws Exception {
    Path root = Path.of(sample.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (var files = Files.walk(root.resolve("org/ordeal/faults/disk"))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        String name = root.relativize(file).toString().replace(".class", "").replace('/', '.');
        Class.forName(name, false, sample.getClassLoader());
      }
    }
  }

  private void closeADirectory() throws IOException {
    try (SmallDisk disk = new SmallDisk(directory, true)) {
      Inode closed = make(disk, disk.volume.inode(Volume.ROOT), "closed", Inode.S_IFDIR | 0755);
      Inode file = make(disk, closed, "f", Inode.S_IFREG | 0400);
      disk.write(file, "content");
      disk.volume
          .contents()
          .change(closed, new AttributeChange(0, null, null, null, null, null, false));
      disk.sync(disk.create("other"));
      disk.sync(file);
      Path host = directory.resolve("root/closed");
      assertThat(Files.getAttribute(host, "unix:mode")).isEqualTo(Inode.S_IFDIR);
      disk.volume
          .contents()
          .change(closed, new AttributeChange(0700, null, null, null, null, null, false));
      disk.volume.durability().commitMetadata();
      assertThat(host.resolve("f")).hasContent("content");
    }
  }
}
