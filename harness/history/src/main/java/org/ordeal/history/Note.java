package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Set;
import org.ordeal.history.text.Labeled;

/**
 * An observation that decides no verdict. It closes a gate unless the policy accepts its kind.
 *
 * @param message what was seen, for people
 */
public record Note(NoteKind kind, @JsonProperty("sentence") String message) {

  /** Matches one issue of lint, or the list of all keys with errors, up to a part of a key. */
  private static final String BEFORE_KEY = "(?is).*(error:|warning:|'ordeal lint' on.*) \\w*";

  private static final String GROUP_KEYS =
      "broker(Name|Id|Role)|dLeger|controller|replicas|SyncState|duplication|SizeCommitLog|storePath";

  /** Returns whether lint blames a key that can cause some anomalies; none mean an outage. */
  public boolean explains(Set<AnomalyKind> anomalies) {
    return kind == NoteKind.LINT
        && (anomalies.isEmpty() ? Set.of(AnomalyKind.NOT_SERVING) : anomalies)
            .stream().anyMatch(one -> message.matches(BEFORE_KEY + "(" + keys(one) + ").*"));
  }

  private static String keys(AnomalyKind kind) {
    return switch (kind) {
      case NOT_SERVING, UNSERVED_READS -> GROUP_KEYS + "|addr|listenPort|brokerIP|slave|StorePool";
      case NEVER_ASKED, COMMITTED_MISSING -> GROUP_KEYS + "|flush|transaction";
      case EARLY_DELIVERY -> "delay|timer";
      case DIVERGENCE, NOT_DURABLE, ACKNOWLEDGED_UNDER_HOLD -> GROUP_KEYS + "|flush";
      default -> kind.causes().isEmpty() ? "storePath" : GROUP_KEYS + "|flush";
    };
  }

  /** The kinds of observation. */
  public enum NoteKind implements Labeled {
    /** A node ended by itself and came back when it was started again. */
    NODE_ENDED,
    /** A thread of a simulated server exceeded its budget of steps. */
    HOT_THREAD,
    /** The load fell short of its rate. */
    LOAD_SHORT,
    /** The load was more than the cluster carried before its first fault. */
    SATURATED,
    /** A setting that the harness added, or that no version of the system is known to have. */
    SETTING,
    /** The cluster was given up before the last round of its series. */
    SERIES_ENDED,
    /** A default run skipped its last rounds for lack of time. */
    OUT_OF_TIME,
    /** The cluster may be safer than the one that the files of {@code --like} describe. */
    UNLIKE_FILES,
    /** Lint has found a mistake in those files. */
    LINT,
    /** The groups could have elected other leaders under the faults, and none did. */
    NO_FAIL_OVER,
    /** Mixed faults left the disks alone, since the machine cannot make them fail. */
    NO_DISK_FAULTS,
    /** A log of faults has a line of which an audit saw nothing. */
    UNSEEN_FAULT,
    /** The change that would prevent a loss which the settings permit. */
    REMEDY,
    /** A broker of an audit began anew, and no longer knew the topic. */
    TOPIC_FORGOTTEN;

    /** Returns whether it tells of a server, so that a gate compares it as a symptom. */
    public boolean isSymptom() {
      return this == NODE_ENDED || this == HOT_THREAD;
    }

    /** Returns the spelling in documents, such as {@code node-ended}. */
    @Override
    public String toString() {
      return label();
    }
  }
}
