package org.ordeal.gate;

/**
 * A symptom in the tries of one kind.
 *
 * @param kind the id of a {@link TrialKind}
 */
public record KindSymptom(String kind, Symptom symptom) {}
