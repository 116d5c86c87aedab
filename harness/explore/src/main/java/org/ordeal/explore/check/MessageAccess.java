package org.ordeal.explore.check;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.explore.check.Ledger.SendReceipt;

/**
 * The messages of {@link Ledger#TOPIC} in a recovered store. For use by one thread. Each method
 * throws {@link Refusal} if the broker says no, and another {@link IOException} if it says nothing.
 */
public interface MessageAccess {

  /** The answer of a broker that did not do what was asked. */
  final class Refusal extends IOException {

    public Refusal(String answer) {
      super(answer);
    }
  }

  /**
   * The answer to a pull.
   *
   * @param messages as a broker sends them, one behind the other
   * @param next the offset of the next pull
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Batch(byte[] messages, long next) {}

  /** Pulls from a queue; the subscription is a tag, or {@code *}. */
  Batch pull(int queue, long offset, String subscription) throws IOException, InterruptedException;

  /** Returns the messages that the index has for a key, one behind the other. */
  byte[] query(String key) throws IOException, InterruptedException;

  /** Stores a message, and returns once it is acknowledged. */
  SendReceipt send(int queue, byte[] body, int flag, Map<String, String> properties)
      throws IOException, InterruptedException;

  /** A store without the services of its broker, which deliver timers and end transactions. */
  interface StoreAccess extends MessageAccess {
    /**
     * Returns whether a half or delayed message is in the commit log, and in the queue from which
     * the broker would take it.
     */
    boolean holds(String name, SendReceipt receipt) throws IOException;
  }

  /** A whole broker, which also has topics, groups, timers and transactions. */
  interface FullAccess extends MessageAccess {

    /** Creates {@link Ledger#GROUP}, or leaves it as it is. */
    void createGroup() throws IOException, InterruptedException;

    void createTopic(String name) throws IOException, InterruptedException;

    Set<String> topics() throws IOException, InterruptedException;

    /** Returns the group's offset in a queue; 0 if it has none. */
    long offset(int queue) throws IOException, InterruptedException;

    /** Pops from the quiet queue and its retries, and returns the names of the messages. */
    List<String> pop() throws IOException, InterruptedException;

    /** Commits a half message, or rolls it back. */
    void decide(String name, SendReceipt half, boolean commit)
        throws IOException, InterruptedException;
  }
}
