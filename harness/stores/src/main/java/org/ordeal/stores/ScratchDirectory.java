package org.ordeal.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.store.FileTree;

/** A temporary folder, and a process that works in it. Both end with Ctrl-C too. */
final class ScratchDirectory implements AutoCloseable {
  final Path path;
  private final Thread cleaner = new Thread(this::clean);
  private volatile @Nullable Process process;

  ScratchDirectory(String prefix) throws IOException {
    path = Files.createTempDirectory(prefix).toAbsolutePath();
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  Process start(ProcessBuilder builder) throws IOException {
    Process started = builder.directory(path.toFile()).start();
    process = started;
    return started;
  }

  private void clean() {
    Process running = process;
    if (running != null) {
      running.destroyForcibly().onExit().join();
    }
    FileTree.discard(path);
  }

  @Override
  public void close() {
    clean();
    try {
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IllegalStateException endingAnyway) {
      // The hook runs, and finds nothing left.
    }
  }
}
