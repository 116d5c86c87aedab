package org.ordeal.suite.trial;

import java.util.stream.Stream;
import org.ordeal.gate.Symptom;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note.NoteKind;

/** The names that the anomaly of a {@link Symptom} can have. */
public final class AnomalyNames {

  private AnomalyNames() {}

  public static Stream<String> all() {
    return Stream.of(
            Stream.of(AnomalyKind.values()).map(AnomalyKind::id),
            Stream.of(InconclusiveReason.Kind.values()).map(InconclusiveReason.Kind::label),
            Stream.of(
                Symptom.UNRECOVERED,
                Symptom.FAILED_WALK,
                RunSymptoms.FAILED_CHECK,
                CaseScenario.DIFFERENT_ANSWER),
            Stream.of(NoteKind.values()).filter(NoteKind::isSymptom).map(NoteKind::label))
        .flatMap(names -> names)
        .distinct();
  }
}
