package org.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.check.Outcome.Finding;
import org.ordeal.explore.check.Symptom;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Standing;
import org.ordeal.explore.results.Timeline;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.findings.KnownFindings;

/** The known cases are groups of real explorations of 5.5.1; the new ones are near misses. */
class KnownImagesTest {

  private static final SystemTraits APACHE = SystemTraits.apache("Apache", "5.5.1");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          empty-dledger-file  | DLEDGER | DOES_NOT_START    |                | It ends with exit code 255: | | dledger-n0/index/000
          new                 | DLEDGER | DOES_NOT_START    |                | It ends with exit code 255: | | abort.bak
          dledger-unsynced    | DLEDGER | LOST              | the commit log | The first is m70. | page 14 of dledger-n0/data/000 was lost, page 13 was not |
          dledger-unsynced    | DLEDGER | TIMER_LOST        | the commit log | The first is delayed-5. | page 5 of dledger-n0/data/131072 was lost |
          new                 | SINGLE  | LOST              | the commit log | The first is m2. | page 6 of commitlog/000 was lost |
          new                 | DLEDGER | LOST              |                | The first is m2. | |
          torn-queue-entry    | DLEDGER | LOST              | a queue        | The first is m137. | page 0 of consumequeue/Explored/0/000 was torn: only its bytes 2048 to 4095 were written |
          new                 | SINGLE  | LOST              | a queue        | The first is m137. | page 1 of consumequeue/Explored/0/000 was lost |
          torn-queue-entry    | SINGLE  | SKIPPED_BY_TAG    | a queue        | The first is m274. | page 1 of consumequeue/Explored/0/000 was lost, page 0 was not |
          new                 | SINGLE  | SKIPPED_BY_TAG    |                | The first is m274. | |
          stale-queue-entries | DLEDGER | NEW_MESSAGE_FAILS |                | it does not serve the message that it acknowledged at offset 8 | |
          new                 | SINGLE  | NEW_MESSAGE_FAILS |                | it does not serve the message that it acknowledged at offset 8 | |
          torn-message        | SINGLE  | NOT_AS_SENT       | the commit log | it differs from what was sent in its properties. | |
          new                 | SINGLE  | NOT_AS_SENT       | the commit log | it differs from what was sent in its body, properties. | |
          new                 | SINGLE  | NOT_AS_SENT       | a queue        | it differs from what was sent in its keys. | |
          epoch-file          | CONTROLLER | DOES_NOT_START | a file of epochs or identity | java.lang.NumberFormatException | | epochFileCheckpoint
          epoch-file          | CONTROLLER | DOES_NOT_START |                | java.lang.NumberFormatException | | epochFileCheckpoint
          new                 | CONTROLLER | DOES_NOT_START |                | java.lang.NumberFormatException | | brokerIdentity
          new                 | CONTROLLER | DOES_NOT_START |                | java.lang.NullPointerException | | epochFileCheckpoint
          forgotten-keys      | SINGLE  | NOT_FOUND_BY_KEY  |                | The first is m0. | |
          new                 | SINGLE  | NOT_FOUND_BY_KEY  | an index       | The first is m0. | |
          """)
  void shouldRecogniseOnlyTheImagesOfApachesDefects(
      String id,
      Topology topology,
      Symptom symptom,
      String page,
      String example,
      String loss,
      String empty) {
    FailureGroup group =
        new FailureGroup(
            new Finding(symptom, false, example, -1),
            Standing.CONFIRMED,
            Stream.ofNullable(page).map(file -> "a page of " + file).toList(),
            1,
            true,
            new FailureGroup.Story(
                "", Stream.ofNullable(loss).toList(), new Timeline(0, 1, 0, List.of())),
            "",
            null);
    Configuration member = new Configuration(topology, Flush.SYNC, Map.of());
    List<String> emptyFiles = Stream.ofNullable(empty).toList();

    FailureGroup ofApache = group.recognised(APACHE, member, emptyFiles);

    assertThat(ofApache.fails()).isTrue();
    assertThat(ofApache.recognition()).contains(id.equals("new") ? "New: " : "(" + id + ")");
    assertThat(group.recognised(SystemTraits.reference("mutant"), member, emptyFiles).recognition())
        .startsWith("New: ");
  }

  @Test
  void shouldSpellTheSymptomsOfAllSignatures() {
    assertThat(KnownFindings.all())
        .flatMap(finding -> finding.signatures().images())
        .flatMap(image -> image.symptoms())
        .isSubsetOf(Stream.of(Symptom.values()).map(Symptom::label).toList());
  }
}
