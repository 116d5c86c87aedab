package org.ordeal.cluster.systems;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.model.store.FileTree;

/**
 * An ahead-of-time cache (JEP 483) for all nodes of one build of Apache RocketMQ on this JDK. It
 * only saves time: without it the nodes start as well. Safe for concurrent commands.
 *
 * @param directory has the cache and the jar of its training
 */
public record AotCache(Path directory) {

  /** Caches that are kept; each has about 60 MB. */
  private static final int KEPT = 10;

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration RETRY_AFTER = Duration.ofDays(1);

  /** Returns the file for {@code -XX:AOTCache}. */
  Path file() {
    return directory.resolve("nodes.aot");
  }

  /** Returns the class path for which the cache is good: it must be that of the training. */
  List<Path> classPath(List<Path> jars) {
    return Stream.concat(jars.stream(), Stream.of(directory.resolve("training.jar"))).toList();
  }

  /**
   * Returns the cache of a build, after a training where there is none yet; empty where it cannot
   * be made.
   *
   * @param caches the directory of all such caches
   * @param training the program of the training; its main class needs no other of ours
   */
  static Optional<AotCache> of(
      Path caches, ApacheSystem system, NodeProgram training, Consumer<String> progress)
      throws InterruptedException {
    try {
      // A cache is good only for the same jars in the same places.
      List<Object> key = new ArrayList<>(training.jvmFlags());
      key.add(Digests.of(training.classPath())); // not the build's digest, which covers conf/ too
      key.addAll(List.of(System.getProperty("java.home"), Runtime.version()));
      for (Path jar : training.classPath()) {
        key.addAll(List.of(jar, Files.getLastModifiedTime(jar)));
      }
      AotCache cache = new AotCache(caches.resolve(Digests.ofText(key.toString())));
      Files.createDirectories(cache.directory);
      Files.setLastModifiedTime(cache.directory, FileTime.from(Instant.now()));
      if (cache.wanted()) {
        progress.accept(
            "training an AOT cache, once, so that %s starts faster".formatted(system.name()));
        cache.make(training);
        prune(caches);
      }
      return Optional.of(cache).filter(made -> Files.exists(made.file()));
    } catch (IOException e) {
      progress.accept("%s starts without an AOT cache: %s".formatted(system.name(), e));
      return Optional.empty();
    }
  }

  /** Returns the output of the last training, which stays only where that failed. */
  private Path failure() {
    return directory.resolve("failed.log");
  }

  private boolean wanted() {
    long retry = Instant.now().minus(RETRY_AFTER).toEpochMilli();
    return !Files.exists(file()) && failure().toFile().lastModified() < retry;
  }

  private void make(NodeProgram training) throws IOException, InterruptedException {
    Path work = directory.resolve("training");
    try (FileChannel lock =
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (Polling.until(TIMEOUT, () -> locks(lock)) && wanted()) {
        try {
          FileTree.discard(work);
          train(training, work);
        } finally {
          FileTree.discard(work);
        }
      }
    }
  }

  private static boolean locks(FileChannel lock) {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException heldInThisJvm) {
      return false;
    } catch (IOException noLocksHere) {
      return true;
    }
  }

  private void train(NodeProgram training, Path work) throws IOException, InterruptedException {
    List<Path> classPath = classPath(training.classPath());
    // A training takes no directory on its class path.
    Path jar = ClassJar.cached(work, ClassJar.own(training.mainClass()));
    Files.move(jar, classPath.getLast(), StandardCopyOption.ATOMIC_MOVE);
    training.writeFiles(work);
    // Clusters leave 127.0.0.0/16 alone, and two trainings hardly pick the same address.
    ThreadLocalRandom random = ThreadLocalRandom.current();
    String address = "127.0.%d.%d".formatted(random.nextInt(2, 255), random.nextInt(1, 255));
    List<String> command = new ArrayList<>();
    command.add(Machine.java());
    command.addAll(List.of("-XX:AOTCacheOutput=nodes.aot", "-Duser.home=" + work));
    command.addAll(training.javaArguments(work, Machine.classPath(classPath)));
    command.add(address);
    Path log = work.resolve("console.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(work.toFile());
    builder.environment().keySet().retainAll(List.of("PATH", "LANG", "LC_ALL"));
    builder.environment().put("ROCKETMQ_HOME", work.toString());
    builder.environment().putAll(NodeClock.binding(work, address));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Path made = work.resolve("nodes.aot");
      if (process.waitFor(TIMEOUT) && process.exitValue() == 0 && Files.exists(made)) {
        FileTree.sync(made);
        Files.move(made, file(), StandardCopyOption.ATOMIC_MOVE);
        return;
      }
      // Ctrl-C reaches the training too, and is no reason to give up for a day.
      if (process.isAlive() || process.exitValue() != 130) {
        Files.move(log, failure(), StandardCopyOption.REPLACE_EXISTING);
        throw new IOException("the training failed, see " + failure());
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }

  /** Deletes the caches that were used longest ago. A running node keeps what it has mapped. */
  private static void prune(Path caches) throws IOException {
    Comparator<Path> byUse = Comparator.comparingLong(cache -> cache.toFile().lastModified());
    List<Path> all = FileTree.directories(caches);
    all.stream().sorted(byUse.reversed()).skip(KEPT).forEach(FileTree::discard);
  }
}
