package org.ordeal.model.store;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;

/** The directory of one run: {@code store/<workload>/<timestamp>/}. Immutable. */
public record RunDirectory(Path path) {

  /** Directory of a store with runs of the detection benchmark. */
  public static final String DETECTION = "detection";

  /** Free bytes that a run needs for its history and the brokers' stores. */
  static final long MIN_ROOM = 256L << 20;

  /** The files and folders that the seal of a run covers. */
  private static final List<String> SEALED =
      List.of(
          RunFormat.FILE,
          "run.json",
          SpecFile.NAME,
          "schedule.json",
          "executed.json",
          "history.jsonl",
          "history.jsonl.gz", // it would be read instead
          "latency.hlog",
          "evidence.json",
          "stores.json",
          "durable",
          "program",
          "results.json");

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS", Locale.ROOT);

  /**
   * Makes the directory of a new run and lets {@code store/latest} lead to it.
   *
   * @throws EnvironmentException where the store cannot be written or is full
   */
  public static RunDirectory create(Path store, String workload) {
    Path directory = null;
    try {
      Path parent = Files.createDirectories(store.toAbsolutePath().normalize().resolve(workload));
      // Not its FileStore, which does not exist in a chroot: that looks for the mount point.
      long room = parent.toFile().getUsableSpace();
      if (room < MIN_ROOM) {
        throw new EnvironmentException(
            "The store %s has %d MiB left, and a run needs %d MiB; free some, or give another --store."
                .formatted(store, room >> 20, MIN_ROOM >> 20));
      }
      directory = fresh(parent);
      RunFormat.write(directory);
      Files.createDirectory(directory.resolve("nodes"));
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The store %s cannot be written: %s. Give another --store."
              .formatted(store, reason(unwritable)),
          unwritable);
    }
    RunDirectory run = new RunDirectory(directory);
    run.makeLatest(store.toAbsolutePath().normalize());
    return run;
  }

  /**
   * Returns the directory that a user named, which may be {@code store/latest}.
   *
   * @throws UsageException where it is no run
   */
  public static RunDirectory existing(Path path) {
    Path real;
    try {
      real = path.toRealPath();
    } catch (IOException missing) {
      throw new UsageException("There is no run at %s.".formatted(path), missing);
    }
    if (!Files.isRegularFile(real.resolve("run.json"))) {
      throw new UsageException("%s is no run directory: it has no run.json.".formatted(path));
    }
    return new RunDirectory(real);
  }

  private static Path fresh(Path parent) throws IOException {
    while (true) {
      String stamp = STAMP.format(ZonedDateTime.now(ZoneOffset.UTC));
      try {
        return Files.createDirectory(parent.resolve(stamp));
      } catch (FileAlreadyExistsException another) {
        Thread.onSpinWait(); // another run took this millisecond
      }
    }
  }

  /** Lets {@code latest} of a store, given as an absolute path, lead to this run. */
  public void makeLatest(Path store) {
    Path latest = store.resolve("latest");
    Path beside = store.resolve(".latest-" + ProcessHandle.current().pid());
    try {
      if (Files.exists(latest, LinkOption.NOFOLLOW_LINKS) && !leadsToTry(latest)) {
        return; // the user made it
      }
      Files.deleteIfExists(beside);
      Files.createSymbolicLink(beside, store.relativize(path));
      Files.move(beside, latest, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | UnsupportedOperationException noLinks) {
      // A file system without links loses the convenience and nothing else.
      FileTree.discard(beside);
    }
  }

  /** Returns whether a file is a link to a try, which may be gone. */
  static boolean leadsToTry(Path link) throws IOException {
    return Files.isSymbolicLink(link)
        && (isStamped(Files.readSymbolicLink(link)) || Files.exists(link.resolve("run.json")));
  }

  /** Returns whether a directory has the name that Ordeal gives a try. */
  static boolean isStamped(Path directory) {
    return String.valueOf(directory.getFileName()).matches("\\d{8}T\\d{6}[.\\d]*");
  }

  private static String reason(IOException e) {
    return switch (e) {
      case java.nio.file.AccessDeniedException denied -> "no permission for " + denied.getFile();
      case FileAlreadyExistsException file -> file.getFile() + " is a file";
      case java.nio.file.FileSystemException system when system.getReason() != null ->
          system.getFile() + ": " + system.getReason();
      default -> String.valueOf(e.getMessage());
    };
  }

  public Path file(String name) {
    return path.resolve(name);
  }

  public Path schedule() {
    return file("schedule.json");
  }

  public Path executed() {
    return file("executed.json");
  }

  public Path history() {
    Path compressed = file("history.jsonl.gz");
    return Files.exists(compressed) ? compressed : file("history.jsonl");
  }

  public Path results() {
    return file("results.json");
  }

  public Path latency() {
    return file("latency.hlog");
  }

  /** Returns the file in which a broker's fault disk has dated each durable message. */
  public Path durabilityLog(String broker) {
    return file("durable").resolve(broker + ".log.gz");
  }

  public Path report() {
    return file("report.html");
  }

  public Path node(String name) {
    return path.resolve("nodes").resolve(name);
  }

  /**
   * Reads {@code run.json}.
   *
   * @throws UsageException if it is missing or corrupt, or the run is of a later release
   */
  public RunInfo info() {
    RunFormat.requireKnown(path);
    return Documents.read(file("run.json"), RunInfo.class);
  }

  /** Writes {@code run.json}. */
  public void write(RunInfo info) throws IOException {
    Documents.write(file("run.json"), info);
  }

  /** Writes {@code evidence.json}. */
  public void write(RunEvidence evidence) throws IOException {
    Documents.write(file("evidence.json"), evidence);
  }

  /** Reads the evidence; empty if the run was ended before it had any. */
  public Optional<RunEvidence> evidence() {
    return Optional.of(file("evidence.json"))
        .filter(Files::exists)
        .map(file -> Documents.read(file, RunEvidence.class));
  }

  public Path stores() {
    return file("stores.json");
  }

  /**
   * Reads the check of the brokers' stores; empty unless a run on Apache came to its end. It is
   * unknown if its file was deleted.
   */
  public Optional<CheckResult> readStores() {
    if (Files.exists(stores())) {
      return Optional.of(Documents.read(stores(), CheckResult.class));
    }
    var gone = CheckResult.unknown("stores", "The run's stores.json is gone.");
    return Optional.of(gone).filter(check -> hadCheck(check.check()));
  }

  /**
   * Returns whether the stored results have a check, which tells that its evidence once existed.
   */
  public boolean hadCheck(String name) {
    try {
      return readResults().checks().containsKey(name);
    } catch (UsageException noResults) {
      return false;
    }
  }

  /** Reads {@code results.json}. */
  public Results readResults() {
    return Documents.read(results(), Results.class);
  }

  /** Returns the {@link #durabilityLog} of each broker, whether or not the file exists. */
  public Map<String, Path> durabilityLogs() {
    Map<String, Path> logs = new TreeMap<>();
    info()
        .spec()
        .cluster()
        .brokers()
        .forEach(one -> logs.put(one.host(), durabilityLog(one.host())));
    return logs;
  }

  /** Deletes the brokers' stores, which are most of a run's bytes and no part of its evidence. */
  public void discardStores() {
    File[] nodes = file("nodes").toFile().listFiles();
    Stream.ofNullable(nodes)
        .flatMap(Stream::of)
        .forEach(node -> FileTree.discard(node.toPath().resolve("store")));
  }

  /** Writes the {@link Seal}. After that, only reports may be written and nodes' files pruned. */
  public Seal seal(Verdict verdict, List<Seal.PlannedStage> stages) throws IOException {
    return Seal.write(path, verdict, stages, SEALED);
  }
}
