package org.ordeal.explore.check;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** A way in which a recovered store can be wrong; the worst first. */
public enum Symptom {
  DOES_NOT_START("the broker does not start"),
  HANGS("the broker hangs"),
  LOST("an acknowledged message is lost"),
  NEW_MESSAGE_FAILS("a new message is not stored and served"),
  SKIPPED_BY_TAG("a consumer of its tag never gets an acknowledged message"),
  NOT_AS_SENT("a message is served that was not sent like this"),
  TIMER_LOST("an acknowledged delayed message is never delivered"),
  TIMER_EARLY("a delayed message is delivered before its time"),
  HALF_LOST("an acknowledged half message cannot be committed"),
  HALF_EXPOSED("a half message is delivered that nobody committed"),
  TOPIC_LOST("a topic is gone whose creation was acknowledged"),
  OFFSET_INVENTED("a group has an offset that nobody committed"),
  OFFSET_REWOUND("the offset of a group goes back"),
  NOT_FOUND_BY_KEY("an acknowledged message is not found by its key"),
  /** No fault of the broker's recovery: the images are not its whole store. */
  STORED_ELSEWHERE("a message is served that was sent after the crash");

  private final String clause;

  Symptom(String clause) {
    this.clause = clause;
  }

  /** Returns the symptom as a clause, such as {@code the broker hangs}. */
  public String clause() {
    return clause;
  }

  /** Returns whether it concerns a feature beyond storing and serving plain messages. */
  public boolean optional() {
    return compareTo(TIMER_LOST) >= 0 && this != STORED_ELSEWHERE;
  }

  /** Returns the spelling in documents, such as {@code skipped-by-tag}. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
