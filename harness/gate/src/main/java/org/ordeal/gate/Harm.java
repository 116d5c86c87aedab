package org.ordeal.gate;

import org.ordeal.history.text.Labeled;

/** The weight of a {@link Symptom}, the gravest first. */
public enum Harm implements Labeled {
  /** A plain message was lost or changed, against a guarantee. */
  PLAIN_LOSS,
  /** Any other violation. */
  VIOLATION,
  /** A loss that the settings permit. It counts only where a policy demands the messages. */
  PERMITTED_LOSS,
  /** Settings that permit a loss, although none occurred. It counts like a permitted loss. */
  RISK,
  /** The trial could not be judged, and the broker may be the cause. */
  GAP,
  /** Behaviour that no guarantee forbids. It counts only if the baseline behaves otherwise. */
  BEHAVIOUR;

  /** Returns whether the symptom breaks a guarantee, and does not only leave it unproven. */
  public boolean breaks() {
    return this != RISK && this != GAP;
  }
}
