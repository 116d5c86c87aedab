// SPDX-License-Identifier: Apache-2.0
package exam;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** The eight applications. A bug and its twin differ only where {@code fixed} is read. */
final class Apps {
  private Apps() {}

  /** Keeps selling while the broker is away, and repeats failed sends later. */
  static final class Checkout extends App {
    private final Queue<String> retries = new ConcurrentLinkedQueue<>();

    @Override
    void start() throws Exception {
      mq.consume("orders", this::process);
      every(3000, this::flush);
    }

    @Override
    void order(String key) throws Exception {
      if (attempt(() -> mq.send("orders", key))) {
        accept(key);
      } else if (fixed) {
        acceptIntoOutbox(key);
      } else {
        retries.add(key); // BUG: the retry dies with the process.
        accept(key);
      }
    }

    @Override
    void flush() throws Exception {
      for (String key : fixed ? outbox() : List.copyOf(retries)) {
        mq.send("orders", key);
        if (fixed) {
          markSent(key);
        } else {
          retries.remove(key);
        }
      }
    }
  }

  /** Publishes top-ups through an outbox and credits them. */
  static final class Wallet extends App {
    @Override
    void start() throws Exception {
      mq.consume("orders", message -> attempt(() -> credit(message)));
      every(500, this::relay);
    }

    @Override
    void order(String key) throws Exception {
      acceptIntoOutbox(key);
    }

    private void relay() throws Exception {
      List<String> batch = outbox().stream().limit(20).toList();
      List<String> sent = new ArrayList<>();
      for (String key : batch) {
        if (!attempt(() -> mq.send("orders", key))) {
          break;
        }
        sent.add(key);
      }
      db.transaction(
          () -> {
            for (String key : sent) {
              markSent(key);
            }
          });
    }

    private void credit(MessageExt message) throws Exception {
      // BUG: a row that the relay sends again gets a new message ID.
      applyOnce(fixed ? message.getKeys() : message.getMsgId(), message.getKeys());
      say("done", message.getKeys());
    }
  }

  /** Looks up a carrier's rate and records one shipment per order. */
  static final class Shipping extends App {
    @Override
    void start() throws Exception {
      mq.consume("orders", message -> attempt(() -> ship(message.getKeys())));
    }

    private void ship(String key) throws Exception {
      Task work =
          () -> {
            if (claim(key)) {
              Thread.sleep(30); // Stands for the read-only rate lookup.
              apply(key);
            }
          };
      if (fixed) {
        db.transaction(work);
      } else {
        work.run(); // BUG: the token commits before the shipment does.
      }
      say("done", key);
    }

    @Override
    List<String> violations(Db data) throws Exception {
      List<String> wrong = super.violations(data);
      // Work of the newest process may still be in progress.
      wrong.addAll(
          data.column(
              """
              SELECT token || ' handled but not shipped' FROM inbox
              WHERE run < (SELECT max(id) FROM runs) AND token NOT IN (SELECT key FROM effects)
              """));
      return wrong;
    }
  }

  /** Stores a paid order and requests its ticket with a transactional message. */
  static final class Tickets extends App implements TransactionListener {
    private final Map<String, LocalTransactionState> states = new ConcurrentHashMap<>();
    private int payments;

    @Override
    void start() throws Exception {
      mq.consume("orders", this::process);
    }

    @Override
    void order(String key) throws Exception {
      mq.sendInTransaction("orders", key);
    }

    @Override
    public LocalTransactionState executeLocalTransaction(Message message, Object unused) {
      String key = message.getKeys();
      states.put(key, LocalTransactionState.UNKNOW);
      attempt(
          () -> {
            Thread.sleep(20); // Stands for the card validation, which declines one in ten.
            if (++payments % 10 != 0) {
              db.update(
                  "INSERT INTO orders (key) SELECT ?"
                      + " WHERE NOT EXISTS (SELECT 1 FROM aborted WHERE key = ?)",
                  key,
                  key);
            }
          });
      LocalTransactionState state = settle(key);
      states.put(key, state);
      if (state == LocalTransactionState.COMMIT_MESSAGE) {
        say("accepted", key);
      }
      return state;
    }

    @Override
    public LocalTransactionState checkLocalTransaction(MessageExt message) {
      if (fixed) {
        return settle(message.getKeys());
      }
      // BUG: a transaction that this process does not remember counts as committed.
      return states.getOrDefault(message.getKeys(), LocalTransactionState.COMMIT_MESSAGE);
    }

    /** Gives the final outcome. An order that is not stored yet is barred from being stored. */
    private LocalTransactionState settle(String key) {
      try {
        db.update(
            "INSERT OR IGNORE INTO aborted SELECT ?"
                + " WHERE NOT EXISTS (SELECT 1 FROM orders WHERE key = ?)",
            key,
            key);
        return db.has("SELECT 1 FROM orders WHERE key = ?", key)
            ? LocalTransactionState.COMMIT_MESSAGE
            : LocalTransactionState.ROLLBACK_MESSAGE;
      } catch (Exception e) {
        System.err.println("warning " + name + ": " + e);
        return LocalTransactionState.UNKNOW;
      }
    }

    @Override
    List<String> violations(Db data) throws Exception {
      List<String> wrong = super.violations(data);
      wrong.addAll(
          data.column(
              "SELECT key || ' has a ticket but no paid order' FROM effects"
                  + " WHERE key NOT IN (SELECT key FROM orders)"));
      return wrong;
    }
  }

  /** Replicates price changes, in order per product. Change number n is for product n % 3. */
  static final class Prices extends App {
    @Override
    void start() throws Exception {
      mq.consumeInOrder("orders", this::process);
      every(500, this::relay);
    }

    @Override
    void order(String key) throws Exception {
      acceptIntoOutbox(key);
    }

    private void relay() throws Exception {
      for (String key : outbox()) {
        int product = Integer.parseInt(db.one("SELECT id % 3 FROM orders WHERE key = ?", key));
        if (attempt(() -> mq.sendToQueue("orders", key, product))) {
          markSent(key);
        } else if (fixed) {
          break; // BUG without this: newer changes overtake the one that failed.
        }
      }
    }

    @Override
    List<String> violations(Db data) throws Exception {
      List<String> wrong = super.violations(data);
      wrong.addAll(
          data.column(
              """
              SELECT key || ' replaced a newer price' FROM (
                  SELECT key, o.id AS version, lag(o.id) OVER (PARTITION BY o.id % 3 ORDER BY e.id) AS previous
                  FROM effects e JOIN orders o USING (key))
              WHERE version < previous
              """));
      return wrong;
    }
  }

  /** Writes receipts, and begins no new one during shutdown. */
  static final class Receipts extends App {
    private volatile boolean stopping;

    @Override
    void start() throws Exception {
      mq.consume(
          "orders",
          message -> {
            if (stopping) {
              return !fixed; // BUG: the early return acknowledges the message.
            }
            return process(message);
          });
    }

    @Override
    void beforeStop() throws Exception {
      stopping = true;
      Thread.sleep(700); // Orders keep arriving until the load balancer notices.
    }
  }

  /** A pipeline: the first stage reserves stock, the second writes the invoice. */
  static final class Billing extends App {
    @Override
    void start() throws Exception {
      mq.consume("reserved", this::process);
      mq.consume("orders", message -> attempt(() -> reserve(message.getKeys())));
    }

    private void reserve(String key) throws Exception {
      boolean first = db.update("INSERT OR IGNORE INTO reservations VALUES (?)", key) == 1;
      if (first || fixed) { // BUG: an earlier delivery may have reserved and not sent.
        mq.send("reserved", key);
      }
      say("staged", key);
    }
  }

  /** Loads sales into a warehouse in batches. */
  static final class Sales extends App {
    private final List<String> batch = new ArrayList<>();
    private DefaultLitePullConsumer consumer;
    private long lastFlush = System.nanoTime();

    @Override
    void start() throws Exception {
      boolean autoCommit = !fixed; // BUG: poll() commits what is only in the batch.
      consumer = mq.pull("orders", autoCommit);
      every(
          1,
          () -> {
            consumer.poll(200).forEach(message -> batch.add(message.getKeys()));
            if (System.nanoTime() - lastFlush > TimeUnit.SECONDS.toNanos(3)) {
              flush();
            }
          });
    }

    @Override
    void flush() throws Exception {
      db.transaction(
          () -> {
            for (String key : batch) {
              if (claim(key)) {
                apply(key);
              }
            }
          });
      batch.forEach(key -> say("done", key));
      batch.clear();
      consumer.commit();
      lastFlush = System.nanoTime();
    }
  }
}
