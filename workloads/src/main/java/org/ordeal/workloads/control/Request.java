package org.ordeal.workloads.control;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.holds.RequestKind;

/** Request of the harness to a client node. Times named nanos count from the start of the run. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "do")
public sealed interface Request {

  /** Asks whether the node serves; answered by {@link Reply.Done}. */
  record Hello() implements Request {}

  /**
   * Create the topics and verify that every NameServer routes them and a first message to each
   * group was acknowledged. Idempotent; one client node of a run is enough. Answered by {@link
   * Reply.Done}.
   *
   * @param workload name of the workload
   * @param layout topics, groups and queues
   * @param timeoutMillis how long to try
   */
  record CreateTopics(String workload, Layout layout, long timeoutMillis) implements Request {}

  /**
   * Send to the probe topic of each group (created by {@link CreateTopics}) until each has
   * acknowledged one message. Says whether the cluster can be written to: after the start, and
   * after healing. Answered by {@link Reply.Probed}.
   *
   * @param groups broker names
   * @param timeoutMillis how long to try
   */
  record Probe(List<String> groups, long timeoutMillis) implements Request {

    /** The value in each message that is sent to a probe topic, also by {@link CreateTopics}. */
    public static final String VALUE = "probe";

    public Probe {
      groups = List.copyOf(groups);
    }
  }

  /**
   * Start the load; answered by {@link Reply.Done} as soon as it is under way.
   *
   * @param workload name of the workload
   * @param layout topics, groups and queues, as in {@link CreateTopics}
   * @param seed seed of the run; the client node mixes its own name in
   * @param ratePerSecond operations a second of this client node
   * @param processesPerQueue most operations outstanding on one queue
   * @param startNanos intended start of the first operation; one that has passed means now
   * @param durationMillis how long operations are begun
   * @param sendTimeoutMillis how long the client waits for an answer to one operation
   * @param options settings of the workload by name; plain data
   */
  record Load(
      String workload,
      Layout layout,
      long seed,
      double ratePerSecond,
      int processesPerQueue,
      long startNanos,
      long durationMillis,
      long sendTimeoutMillis,
      Map<String, Object> options)
      implements Request {

    /** Option: the timeout of some sends, in milliseconds, which outlasts those of the brokers. */
    public static final String LONG_TIMEOUT = "longTimeoutMillis";

    public Load {
      options = Map.copyOf(options);
    }
  }

  /**
   * Carry out the steps of a load one after the other on each process, as fast as they go, and keep
   * them out of the history. Answered by {@link Reply.Done} as soon as it is under way; goes on
   * until {@link Stop}, or until the load's duration is over.
   *
   * @param load as in {@link Load}, but for its rate, which does not count
   */
  record WarmUp(Load load) implements Request {}

  /** Asks for the progress of the load; answered by {@link Reply.LoadProgress}. */
  record GetProgress() implements Request {}

  /**
   * Begin no more operations, and wait for those under way. Answered by {@link Reply.LoadProgress}.
   * Operations that have not ended then stay open in the history.
   *
   * @param graceMillis how long to wait
   */
  record Stop(long graceMillis) implements Request {}

  /**
   * Read every queue from its first offset to its end from each of these nodes, into the history.
   * Answered by {@link Reply.ReadResult}, also where nodes could not be read.
   *
   * @param workload name of the workload
   * @param layout topics, groups and queues
   * @param nodes every node that ought to serve reads, of all groups
   * @param timeoutMillis how long a node may take to come to a stable end
   */
  record FinalRead(String workload, Layout layout, List<ServingNode> nodes, long timeoutMillis)
      implements Request {

    /** Longest time for which a workload finishes its own work before the queues are read. */
    public static final Duration SETTLING = Duration.ofSeconds(60);

    /** Factor by which a timeout may grow while the cluster makes progress. */
    public static final int MAX_TIMEOUTS = 5;

    public FinalRead {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * Leave out the operations that are due, or go on with them; readers in the background are not
   * affected. Answered by {@link Reply.Done}.
   */
  record Hold(boolean held) implements Request {}

  /** Use every feature on every queue with the next operations. Answered by {@link Reply.Done}. */
  record Sweep() implements Request {}

  /** Changes this node's operations a second in a running load; answered by {@link Reply.Done}. */
  record SetRate(double perSecond) implements Request {}

  /**
   * Make each kind of request once without a hold, and prepare it for {@link DuringHold}. Answered
   * by {@link Reply.Done}.
   *
   * @param timeoutMillis how long to wait for the broker groups to acknowledge at all
   */
  record BeforeHold(List<String> groups, List<RequestKind> kinds, long timeoutMillis)
      implements Request {}

  /**
   * Make the prepared requests. Answered by {@link Reply.Done} when the hold may end.
   *
   * @param longTimeoutMillis how long to wait for the broker to give up; 0 for a short hold
   */
  record DuringHold(long longTimeoutMillis) implements Request {}

  /**
   * Read what is new since the last per-round read, while the load is held. Answered by {@link
   * Reply.ReadResult}.
   *
   * @param old whether to read the older messages again, too
   */
  record RoundRead(FinalRead finalRead, boolean old) implements Request {}

  /**
   * Poll every queue from its beginning until the next {@link FinalRead}, which records that the
   * clients have waited ({@code settle}). Answered by {@link Reply.Done}.
   */
  record Follow(Layout layout) implements Request {}

  /**
   * Ask what a new client would ask, over new connections and into the history. Answered by {@link
   * Reply.ReadResult}, with an entry for each NameServer that was asked.
   */
  record Inspect(FinalRead cluster, Set<Part> parts) implements Request {

    /** The things that can be inspected. */
    public enum Part {
      /** Every route, on each NameServer. */
      ROUTES,
      /** Some messages by key, id and time, on each broker. */
      MESSAGES,
      /** State that no client changes, on each broker. */
      IDLE_STATE,
      /** Commits one more offset, so that a follower which has it has copied all progress. */
      LAST_COMMIT,
      /** The committed offsets, on each broker. */
      PROGRESS,
      /** The same on each broker, once it has the offsets of its master or the time is over. */
      COPIED_PROGRESS
    }
  }

  /** Stop the load for good, with its consumers. Answered by {@link Reply.Done}. */
  record EndLoad() implements Request {}

  /** Close everything and exit with code 0. Answered by {@link Reply.Done} just before. */
  record Shutdown() implements Request {}
}
