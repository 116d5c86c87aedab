// SPDX-License-Identifier: Apache-2.0
package exam;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.common.message.MessageExt;

/** What the applications share: life cycle, traffic, tables and sound default behaviour. */
abstract class App {
  interface Task {
    void run() throws Exception;
  }

  private static final String AT = "at REAL DEFAULT (unixepoch('subsec'))";
  private static final List<String> TABLES =
      List.of(
          "runs (id INTEGER PRIMARY KEY)",
          "orders (id INTEGER PRIMARY KEY, key TEXT UNIQUE, " + AT + ")",
          "effects (id INTEGER PRIMARY KEY, key TEXT, " + AT + ")",
          "outbox (id INTEGER PRIMARY KEY, key TEXT UNIQUE)",
          "inbox (token TEXT PRIMARY KEY, run INTEGER)",
          "aborted (key TEXT PRIMARY KEY)",
          "reservations (key TEXT PRIMARY KEY)");

  String name;

  /** True in the sound twin. */
  boolean fixed;

  Db db;
  volatile Mq mq;
  private long run;
  private long sequence;
  private final ScheduledExecutorService jobs = Executors.newScheduledThreadPool(2);

  /** Starts the consumers and background jobs. */
  abstract void start() throws Exception;

  /** Takes one order. By default, it is accepted once the broker has it. */
  void order(String key) throws Exception {
    while (!attempt(() -> mq.send("orders", key))) {
      if (jobs.isShutdown()) {
        return;
      }
      Thread.sleep(200);
    }
    accept(key);
  }

  /** Runs on SIGTERM, before the traffic and the jobs stop. */
  void beforeStop() throws Exception {}

  /** Runs on SIGTERM, after the jobs have stopped and before the clients do. */
  void flush() throws Exception {}

  /** Rows that break a rule which must hold at every instant. */
  List<String> violations(Db data) throws Exception {
    return data.column(
        "SELECT key || ' applied ' || count(*) || ' times' FROM effects"
            + " GROUP BY key HAVING count(*) > 1");
  }

  final Path file() {
    return Path.of(name + ".db");
  }

  final void launch(boolean traffic) {
    new Thread(
            () -> {
              try {
                openDatabase();
                mq = new Mq(name, this instanceof TransactionListener listener ? listener : null);
                start();
                if (traffic) {
                  every(95, () -> order(name + "-" + run + "-" + ++sequence));
                }
                attempt(() -> Runtime.getRuntime().addShutdownHook(new Thread(this::stop)));
              } catch (Exception e) {
                e.printStackTrace();
                System.exit(2);
              }
            },
            name)
        .start();
  }

  private void openDatabase() throws Exception {
    db = new Db(file());
    db.one("PRAGMA journal_mode = WAL");
    db.update("PRAGMA synchronous = NORMAL");
    db.transaction(
        () -> {
          for (String table : TABLES) {
            db.update("CREATE TABLE IF NOT EXISTS " + table);
          }
          long previous = Long.parseLong(db.one("SELECT coalesce(max(id), 0) FROM runs"));
          run = Math.max(previous + 1, System.currentTimeMillis());
          db.update("INSERT INTO runs VALUES (?)", run);
        });
  }

  private void stop() {
    attempt(this::beforeStop);
    jobs.shutdown();
    attempt(
        () -> {
          if (jobs.awaitTermination(3, TimeUnit.SECONDS)) {
            flush();
          }
        });
    mq.close();
  }

  final void every(long millis, Task task) {
    jobs.scheduleWithFixedDelay(() -> attempt(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Returns whether the task succeeded, and logs it if not. */
  final boolean attempt(Task task) {
    try {
      task.run();
      return true;
    } catch (Exception e) {
      System.err.println("warning " + name + ": " + e.toString().lines().findFirst().orElse(""));
      return false;
    }
  }

  final void accept(String key) throws Exception {
    db.update("INSERT INTO orders (key) VALUES (?)", key);
    say("accepted", key);
  }

  final void acceptIntoOutbox(String key) throws Exception {
    db.transaction(
        () -> {
          db.update("INSERT INTO orders (key) VALUES (?)", key);
          db.update("INSERT INTO outbox (key) VALUES (?)", key);
        });
    say("accepted", key);
  }

  final List<String> outbox() throws Exception {
    return db.column("SELECT key FROM outbox ORDER BY id LIMIT 100");
  }

  final void markSent(String key) throws Exception {
    db.update("DELETE FROM outbox WHERE key = ?", key);
  }

  /** Records a deduplication token and returns whether it is new. */
  final boolean claim(String token) throws Exception {
    return db.update("INSERT OR IGNORE INTO inbox VALUES (?, ?)", token, run) == 1;
  }

  /** Writes the business effect: the credit, shipment, ticket and so on. */
  final void apply(String key) throws Exception {
    db.update("INSERT INTO effects (key) VALUES (?)", key);
  }

  final void applyOnce(String token, String key) throws Exception {
    db.transaction(
        () -> {
          if (claim(token)) {
            apply(key);
          }
        });
  }

  /** A sound, idempotent message handler. */
  final boolean process(MessageExt message) {
    return attempt(
        () -> {
          applyOnce(message.getKeys(), message.getKeys());
          say("done", message.getKeys());
        });
  }

  void say(String event, String key) {
    String topic = name.startsWith("billing") && event.equals("done") ? "reserved" : "orders";
    String group = event.equals("accepted") ? "" : " " + name + "-" + topic + "-consumer";
    System.out.print(event + " " + key + group + "\n");
    System.out.flush();
  }
}
