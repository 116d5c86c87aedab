package org.ordeal.live.manual;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Attribute;
import org.ordeal.verdict.program.ProgramResult;

/**
 * State of a cluster for the live page, and commands to it. Most commands return a sentence with
 * the result; each throws an {@link org.ordeal.model.failure.OrdealException} if it is refused or
 * fails. Thread-safe.
 */
public interface LiveView {

  /** Returns the state of this moment; never waits for the cluster. */
  ClusterState state();

  /** Returns all known faults. */
  List<FaultChoice> faults();

  /**
   * Injects a fault, and returns once it is active.
   *
   * @param fault as on the command line, such as {@code latency:n0,n1@latency_ms=500}
   */
  String inject(String fault) throws InterruptedException;

  /**
   * Heals a fault, or all.
   *
   * @param number which one; null for all
   */
  String heal(@Nullable Integer number) throws InterruptedException;

  /** Sends a number of messages, each once. */
  String send(int count) throws InterruptedException;

  /** Reads every queue to its end, and says which acknowledged messages are there. */
  String read() throws InterruptedException;

  /** Reads every queue of a topic to its end, and returns the messages. */
  List<Stored> messages(String topic) throws InterruptedException;

  /**
   * Checks the messages that the user's clients have sent to a topic, and waits for a group to get
   * them.
   *
   * @param group empty for none
   */
  ProgramResult check(String topic, String group) throws InterruptedException;

  /** Leaves the messages and faults so far out of every later check of the user's clients. */
  String reset();

  /** Waits until every group has a leader that the NameServers name and that takes messages. */
  String awaitLeaders() throws InterruptedException;

  /**
   * Creates a topic in every group, and waits until the NameServers name it.
   *
   * @param attributes as {@code mqadmin updateTopic -a} takes them; empty for none
   */
  String createTopic(String topic, int queues, String attributes) throws InterruptedException;

  /** Sets the rate of the steady traffic in messages a second, 0 for none. */
  String rate(int perSecond) throws InterruptedException;

  /** A message as a leader serves it. */
  @SuppressWarnings("ArrayRecordComponent") // only ever written as JSON
  record Stored(byte[] body) {}

  /**
   * A fault that can be chosen.
   *
   * @param refusal why this cluster cannot have it, as a sentence; null where it can
   */
  record FaultChoice(
      String name,
      String description,
      List<String> targets,
      List<Attribute> settings,
      @Nullable String refusal) {}
}
