package org.ordeal.workloads.application;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;

/**
 * The producers and consumers of one client library. It records nothing, and never repeats a send.
 * Thread-safe.
 */
public interface ClientLibrary extends AutoCloseable {

  /**
   * A message as a client hands it over.
   *
   * @param topic to which it was sent, also if it comes from a retry topic
   * @param place the key of its queue; {@code TOPIC-BROKER} if only the broker group is known
   * @param offset in that queue; -1 if it is not known
   * @param value as {@link WholeMessage#read} gives it
   * @param retries deliveries before this one, as the client counts them
   */
  record Received(String topic, String place, long offset, String value, int retries) {}

  /** Sends one message, or several as a batch. Those for one queue of a FIFO topic are in order. */
  Sent send(Layout.Queue queue, List<WholeMessage> messages);

  /**
   * Sends a delayed message.
   *
   * @param level the delay level that means this delay; 0 for a timer
   */
  Sent sendLater(Layout.Queue queue, WholeMessage message, long delayMillis, int level);

  /**
   * Sends a half message and, if it is acknowledged, tells the broker what {@code local} decides.
   *
   * @return the outcome of the half message
   */
  SendOutcome transact(String topic, WholeMessage message, Supplier<TransactionDecision> local);

  /**
   * Starts a member of a group of any kind but {@code POP}. Closing it leaves the group.
   *
   * @param client unique among the members in the client node
   * @param listener returns whether the message is consumed; else it is to be tried again
   */
  AutoCloseable join(Subscription subscription, String client, Predicate<Received> listener)
      throws Exception;

  /**
   * Waits for messages of one topic, and hides them from the group.
   *
   * @param brokers the broker group to ask, if the library lets one choose
   * @throws Exception if there is no answer, or a refusal; messages may be hidden all the same
   */
  List<Popped> pop(Subscription subscription, String topic, String brokers, long hiddenMillis)
      throws Exception;

  /** A popped message with its receipt. For one thread. Any exception leaves the outcome open. */
  interface Popped {
    Received message();

    /** Returns the node that served it, if that is known. */
    @Nullable String node();

    void acknowledge() throws Exception;

    /** Changes the invisible time, counted from now, and keeps the new receipt. */
    void hide(long millis) throws Exception;
  }

  @Override
  void close();
}
