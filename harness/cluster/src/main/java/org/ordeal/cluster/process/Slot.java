package org.ordeal.cluster.process;

import static org.apache.commons.io.IOUtils.closeQuietly;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.Disks;
import org.ordeal.model.failure.EnvironmentException;

/**
 * One of the 200 ranges of this machine's loopback addresses. It is held by a lock on a file of
 * this user, and by a port, which other users see too: the kernel takes both back when the holder
 * ends, however it ends.
 */
final class Slot implements AutoCloseable {

  /** Number of the last slot. */
  static final int LAST = 200;

  /** Port of the address 127.N.0.1, which nothing else of a cluster uses. */
  private static final int MARK = 10_000;

  /**
   * Lock files that this JVM has open. Closing a second channel would release the lock of the
   * first.
   */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final int number;
  private final Path lockFile;
  private final FileChannel channel;
  private final ProcessRegister register;
  private final ServerSocket mark = new ServerSocket();

  private Slot(int number, Path lockFile, FileChannel channel, ProcessRegister register)
      throws IOException {
    this.number = number;
    this.lockFile = lockFile;
    this.channel = channel;
    this.register = register;
  }

  /**
   * Reserves the first free slot and stops whatever an earlier holder left in it.
   *
   * @throws EnvironmentException where none is free, or the directory cannot be written
   */
  static Slot reserve(Path directory, Consumer<String> progress) {
    for (int number = 1; number <= LAST; number++) {
      Optional<Slot> slot = tryReserve(directory, number);
      if (slot.isPresent()) {
        slot.get().register.stopLeftovers("slot " + number, progress);
        if (slot.get().mark()) {
          return slot.get();
        }
        slot.get().close();
      }
    }
    throw new EnvironmentException(
        "All %d slots for clusters on this machine are taken (locks in %s): end a run, or wait for one."
            .formatted(LAST, directory));
  }

  /** Stops the leftovers of killed runs, and their disks, in all slots that are free. */
  static void sweep(Path directory, Consumer<String> progress) {
    for (int number = 1; number <= LAST; number++) {
      if (Files.exists(registerFile(directory, number))) {
        Optional<Slot> slot = tryReserve(directory, number);
        if (slot.isPresent()) {
          try (Slot held = slot.get()) {
            held.register.stopLeftovers("slot " + number, progress);
          }
        }
      }
    }
    Disks.sweep(progress);
  }

  private static Optional<Slot> tryReserve(Path directory, int number) {
    Path lockFile = directory.resolve(number + ".lock").toAbsolutePath();
    if (!OPEN.add(lockFile)) {
      return Optional.empty();
    }
    Slot slot = null;
    @Nullable FileChannel channel = null;
    try {
      Files.createDirectories(directory);
      channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() != null) {
        slot =
            new Slot(
                number, lockFile, channel, new ProcessRegister(registerFile(directory, number)));
      }
      return Optional.ofNullable(slot);
    } catch (OverlappingFileLockException ofAnotherClassLoader) {
      return Optional.empty();
    } catch (IOException e) {
      throw new EnvironmentException(
          "The locks of slots could not be kept in %s: %s. Set XDG_CACHE_HOME to a folder that you can write to."
              .formatted(directory, e),
          e);
    } finally {
      if (slot == null) {
        closeQuietly(channel);
        OPEN.remove(lockFile);
      }
    }
  }

  /** Returns false where another user holds this slot. */
  private boolean mark() {
    try {
      mark.bind(new InetSocketAddress("127.%d.0.1".formatted(number), MARK));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  private static Path registerFile(Path directory, int number) {
    return directory.resolve(number + ".processes");
  }

  /** Returns its number, 1 to 200. */
  int number() {
    return number;
  }

  ProcessRegister register() {
    return register;
  }

  /** Gives the slot back; its register must be empty of living processes by then. */
  @Override
  public void close() {
    if (channel.isOpen()) {
      register.forget();
      closeQuietly(mark);
      closeQuietly(channel);
      OPEN.remove(lockFile);
    }
  }
}
