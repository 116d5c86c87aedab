package org.ordeal.history;

import org.ordeal.history.text.Labeled;

/** Something that a broker guarantees, and that a run tests or does not test. */
public enum GuaranteeKind implements Labeled {
  STORED("the storage of acknowledged messages"),
  SYNCED("the flush mode"),
  DELIVERED("the delivery to consumer groups"),
  ORDERED("the order of deliveries"),
  LINEARIZABLE("the freshness of reads"),
  SERVING("the service of requests"),
  FAIL_OVER("the replacement of a master"),
  RESTART("the stores after a closing restart"),
  PROGRESS("the storage of consumers' offsets"),
  EXPIRY("the expiry of old files");

  private final String subject;

  GuaranteeKind(String subject) {
    this.subject = subject;
  }

  /** Returns a noun phrase for people, such as {@code the flush mode}. */
  public String describe() {
    return subject;
  }
}
