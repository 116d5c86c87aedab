package org.ordeal.conformance.sequence;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;

/** The connections of one sequence to a broker and its NameServer. */
public interface Transport {

  /** Name of the client that asks a follower, if there is one. */
  String FOLLOWER = "follower";

  /** A command that the server has yet to send. */
  interface Pending {
    /** Returns the command; empty if the connection has ended or the time is over. */
    Optional<Response> await(Duration timeout) throws InterruptedException;
  }

  /**
   * Sends a request.
   *
   * @param client name of the connection, which is opened at its first use
   * @param call name of a request template
   */
  Pending send(String client, String call, Map<String, Object> arguments);

  /** Returns the broker's next question to a client about a transaction. */
  Pending transactionCheck(String client);

  /** Closes a client's connection to the broker. */
  void disconnect(String client);

  /** Closes all connections. New connections go to the present leader. */
  void reconnect();

  /** Returns a value of the case, such as {@code $topic}. */
  String resolve(String variable);

  /** Returns whether the broker guarantees that no restart repeats a commit or a timer. */
  boolean deliversOnce();

  /** Returns how many restarts each sequence must ask for. */
  int restarts();

  /**
   * Returns whether another sequence has failed, so that further restarts are not worth their time.
   */
  boolean othersFailed();

  /** Asks for the next restart. If requests may go on meanwhile, returns before it is over. */
  Future<?> restart() throws InterruptedException;
}
