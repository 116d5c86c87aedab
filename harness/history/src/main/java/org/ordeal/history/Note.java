package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/**
 * An observation that decides no verdict. It closes a gate unless the policy accepts its kind.
 *
 * @param kind the kind of observation
 * @param sentence what was seen, for people
 */
public record Note(Kind kind, String sentence) {

  /** The kinds of observation. */
  public enum Kind {
    /** A node ended by itself and came back when it was started again. */
    @JsonProperty("node-ended")
    NODE_ENDED,
    /** The load fell short of its rate. */
    @JsonProperty("load-short")
    LOAD_SHORT,
    /** The load was more than the cluster carried before its first fault. */
    @JsonProperty("saturated")
    SATURATED,
    /** A setting that the harness added, or that no version of the system is known to have. */
    @JsonProperty("setting")
    SETTING,
    /** The cluster had served other runs before; only runs of earlier versions have this. */
    @JsonProperty("reused-cluster")
    REUSED_CLUSTER,
    /** The cluster was given up before the last round of its series. */
    @JsonProperty("series-ended")
    SERIES_ENDED,
    /** The cluster may be safer than the one that the files of {@code --like} describe. */
    @JsonProperty("unlike-files")
    UNLIKE_FILES,
    /** The groups could have elected other leaders under the faults, and none did. */
    @JsonProperty("no-fail-over")
    NO_FAIL_OVER,
    /** A log of faults has a line of which an audit saw nothing. */
    @JsonProperty("unseen-fault")
    UNSEEN_FAULT,
    /** A broker of an audit began anew, and no longer knew the topic. */
    @JsonProperty("topic-forgotten")
    TOPIC_FORGOTTEN;

    /** Returns the spelling in documents, such as {@code node-ended}. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
