package org.ordeal.gate;

/**
 * A symptom in one try.
 *
 * @param amount of messages or other things that it hit; at least 1
 * @param example a sentence for people, which no decision reads
 */
public record Occurrence(Symptom symptom, long amount, String example) {

  public Occurrence {
    amount = Math.max(1, amount);
  }
}
