package org.ordeal.faults.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Databases that commit numbers on a disk that loses power. */
enum Database {
  SQLITE("sqlite3") {
    @Override
    Counter start(Path directory, boolean syncs) throws IOException {
      return new ProgramCounter(
          List.of(program(), "-batch", "-bail", directory.resolve("db").toString()),
          "PRAGMA journal_mode=WAL; PRAGMA synchronous=%s; %s;"
              .formatted(syncs ? "FULL" : "OFF", TABLE),
          "INSERT INTO t VALUES (NULL); SELECT 'n', max(n) FROM t;",
          Pattern.compile("n\\|(\\d+)"));
    }
  },

  /** In its single-user mode, which recovers, logs and syncs as the server does. */
  POSTGRESQL("postgres") {
    @Override
    Counter start(Path directory, boolean syncs) throws IOException {
      Path data = directory.resolve("data");
      if (!Files.exists(data)) {
        ProgramCounter.run(
            notRoot(
                Path.of(program()).resolveSibling("initdb").toString(),
                "--username=ordeal",
                "--no-locale",
                "--pgdata=" + data));
      }
      return new ProgramCounter(
          notRoot(
              program(),
              "--single",
              "-D",
              data.toString(),
              "-c",
              "fsync=" + syncs,
              "-c",
              "dynamic_shared_memory_type=mmap", // a kill would leave its files in /dev/shm
              "postgres"),
          TABLE,
          "INSERT INTO t SELECT coalesce(max(n), 0) + 1 FROM t RETURNING n",
          Pattern.compile(".* n = \"(\\d+)\".*"));
    }
  },

  ROCKSDB("librocksdb.so.7.8") {
    @Override
    Counter start(Path directory, boolean syncs) throws IOException {
      return new ProgramCounter(
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "--enable-native-access=ALL-UNNAMED",
              "-XX:+UseSerialGC",
              "-cp",
              System.getProperty("java.class.path"),
              RocksDbProgram.class.getName(),
              program(),
              directory.resolve("db").toString(),
              Boolean.toString(syncs)),
          "",
          "next",
          Pattern.compile("(\\d+)"));
    }
  },

  REDIS("redis-server") {
    @Override
    Counter start(Path directory, boolean syncs) throws IOException {
      return new RedisCounter(program(), directory, syncs);
    }
  };

  private static final String TABLE = "CREATE TABLE IF NOT EXISTS t (n INTEGER PRIMARY KEY)";

  private final String file;

  Database(String file) {
    this.file = file;
  }

  /** A running database: it commits a number, one higher each time. */
  interface Counter extends AutoCloseable {

    /**
     * Commits the next number and returns it when the database has acknowledged it.
     *
     * @throws IOException if the database has ended
     */
    long next() throws IOException;

    /** Kills the database. */
    @Override
    void close() throws IOException;
  }

  /**
   * Starts the database in a directory that is empty, or as a power loss has left it.
   *
   * @param syncs whether a commit waits for its sync
   * @throws IOException if it does not start
   */
  abstract Counter start(Path directory, boolean syncs) throws IOException;

  /** Finds the program or library on the path, or where Debian keeps it. */
  Optional<Path> find() {
    return Stream.concat(
            Stream.of(System.getenv("PATH").split(":")),
            Stream.of("/usr/lib/postgresql/15/bin", "/usr/lib/x86_64-linux-gnu"))
        .map(path -> Path.of(path, file))
        .filter(Files::isReadable)
        .findFirst();
  }

  /** Returns the name of the program or library that this database needs. */
  String file() {
    return file;
  }

  final String program() {
    return find().orElseThrow().toString();
  }

  /** PostgreSQL refuses to run as root: in a user namespace it sees another number. */
  private static List<String> notRoot(String... command) {
    return Stream.concat(
            Stream.of("unshare", "--ipc", "--user", "--map-user=65534"), Stream.of(command))
        .toList();
  }
}
