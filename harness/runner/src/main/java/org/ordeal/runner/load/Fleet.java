package org.ordeal.runner.load;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.ordeal.history.Operation;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.RoundRead;
import org.ordeal.workloads.control.ServingNode;

/**
 * The client nodes of a run, controlled together. Methods throw {@link IOException} where a client
 * node fails for a reason that is the harness's own; what the system under test does is in the
 * replies. Used by one thread.
 */
public interface Fleet extends AutoCloseable {

  /** Waits until every client node takes requests. */
  void awaitReady(Duration timeout) throws IOException, InterruptedException;

  /** Creates the topics and waits until each group has acknowledged a message. */
  void setUp(String workload, Layout layout, Duration timeout)
      throws IOException, InterruptedException;

  /**
   * Starts the load as a warm-up: as fast as the system carries it, and kept out of the history.
   * Goes on until {@link #stop}. The order's rate does not count.
   */
  void warmUp(Request.Load order) throws IOException, InterruptedException;

  /**
   * Starts the load on every client node, each with an equal share of its rate; returns once it is
   * under way.
   */
  void start(Request.Load order) throws IOException, InterruptedException;

  /** Returns the sums of all client nodes, and resumes the load on those that a fault restarted. */
  LoadProgress progress() throws InterruptedException;

  /** Begins no more operations and waits for those under way. */
  void stop(Duration grace) throws InterruptedException;

  /** Finds out which groups take a message within the bound. */
  Reply.Probed probe(List<String> groups, Duration timeout)
      throws IOException, InterruptedException;

  /**
   * Waits for the messages that brokers hold back, and for the consumer groups; only briefly for
   * those that a broker has logged as dropped.
   */
  void awaitHeld(Layout layout, Iterable<Operation> events, Set<String> dropped, Duration timeout)
      throws IOException, InterruptedException;

  /** Reads every queue to its end from each node, into the history. */
  ReadResult finalRead(String workload, Layout layout, List<ServingNode> nodes, Duration timeout)
      throws IOException, InterruptedException;

  /** Leaves out the operations that are due, or goes on with them. */
  void hold(boolean held) throws InterruptedException;

  /** Sets the listener that gets the argument of each later {@link #hold}. */
  default void onHold(Consumer<Boolean> listener) {}

  /** Changes the operations a second of the running load, for all clients together. */
  default void setRate(double perSecond) throws InterruptedException {}

  /** Has the load use every feature on every queue next. */
  default void sweep() throws InterruptedException {}

  /** Has the first client node carry out a request. Any thread may call it, and {@link #hold}. */
  void askFirst(Request request, Duration timeout) throws IOException, InterruptedException;

  /** Reads what is new from each node, into the history; the load must be held. */
  ReadResult roundRead(RoundRead roundRead) throws IOException, InterruptedException;

  /** Asks what a new client would ask, into the history; returns an entry for each NameServer. */
  ReadResult inspect(Request.Inspect inspection) throws IOException, InterruptedException;

  /** Stops the load for good, with its consumers, on every client node. */
  void end() throws IOException, InterruptedException;

  /** Returns the directories with the operation logs. */
  List<Path> directories();

  /** Shuts the client nodes down where they can still be reached. */
  @Override
  void close();
}
