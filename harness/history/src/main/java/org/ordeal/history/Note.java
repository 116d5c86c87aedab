package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.ordeal.history.text.Labeled;

/**
 * An observation that decides no verdict. It closes a gate unless the policy accepts its kind.
 *
 * @param message what was seen, for people
 */
public record Note(NoteKind kind, @JsonProperty("sentence") String message) {

  /** The kinds of observation. */
  public enum NoteKind implements Labeled {
    /** A node ended by itself and came back when it was started again. */
    NODE_ENDED,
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
    /** A broker of an audit began anew, and no longer knew the topic. */
    TOPIC_FORGOTTEN;

    /** Returns the spelling in documents, such as {@code node-ended}. */
    @Override
    public String toString() {
      return label();
    }
  }
}
