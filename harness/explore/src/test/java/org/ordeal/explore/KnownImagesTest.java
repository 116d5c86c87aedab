package org.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.Documents;
import tools.jackson.databind.json.JsonMapper;

/** The known cases are groups of real explorations of 5.5.1; the new ones are near misses. */
class KnownImagesTest {

  private static final JsonMapper JSON = new JsonMapper();
  private static final SystemTraits APACHE = SystemTraits.apache("Apache", "5.5.1");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          empty-dledger-file | DLEDGER | DOES_NOT_START | | {"exitCode":255} | | dledger-n0/index/000
          new | DLEDGER | DOES_NOT_START | | {"exitCode":255} | | abort.bak
          dledger-unsynced | DLEDGER | LOST | commit-log | {} | LOST dledger-n0/data/000 |
          dledger-unsynced | DLEDGER | NEVER_DELIVERED | commit-log | {} | LOST dledger-n0/data/131072 |
          new | SINGLE | LOST | commit-log | {} | LOST commitlog/000 |
          new | DLEDGER | LOST | | {} | |
          torn-queue-entry | DLEDGER | LOST | queue | {} | TORN_HEAD consumequeue/Explored/0/000 |
          new | SINGLE | LOST | queue | {} | LOST consumequeue/Explored/0/000 |
          torn-queue-entry | SINGLE | SKIPPED_BY_TAG | queue | {"damage":"torn-entry"} | LOST consumequeue/Explored/0/000 |
          torn-queue-entry | SINGLE | SKIPPED_BY_TAG | | {"damage":"torn-entry"} | |
          new | SINGLE | SKIPPED_BY_TAG | queue | {} | TORN_HEAD consumequeue/Explored/0/000 |
          new | SINGLE | SKIPPED_BY_TAG | commit-log | {"damage":"torn-entry"} | LOST commitlog/000 |
          new | SINGLE | SKIPPED_BY_TAG | | {} | |
          stale-queue-entries | DLEDGER | NOT_SERVING | | {"observed":"absent"} | |
          new | SINGLE | NOT_SERVING | | {"observed":"absent"} | |
          torn-message | SINGLE | UNEXPECTED | commit-log | {"value":"m differs in properties"} | |
          new | SINGLE | UNEXPECTED | commit-log | {"value":"m differs in body, properties"} | |
          new | SINGLE | UNEXPECTED | queue | {"value":"m differs in keys"} | |
          epoch-file | CONTROLLER | DOES_NOT_START | epoch | {"logLine":"java.lang.NumberFormatException"} | | epochFileCheckpoint
          epoch-file | CONTROLLER | DOES_NOT_START | | {"logLine":"java.lang.NumberFormatException"} | | epochFileCheckpoint
          new | CONTROLLER | DOES_NOT_START | | {"logLine":"java.lang.NumberFormatException"} | | brokerIdentity
          new | CONTROLLER | DOES_NOT_START | | {"logLine":"java.lang.NullPointerException"} | | epochFileCheckpoint
          new | DLEDGER | LOST | queue | {} | LOST consumequeue/Explored/0/000 |
          new | SINGLE | SKIPPED_BY_TAG | queue | {} | LOST consumequeue/Explored/0/000 |
          new | DLEDGER | NOT_SERVING | | {} | |
          new | DLEDGER | DOES_NOT_START | | {"exitCode":1} | | dledger-n0/index/000
          forgotten-keys | SINGLE | NOT_FOUND_BY_KEY | | {} | |
          forgotten-keys | SINGLE | NOT_FOUND_BY_KEY | checkpoint | {} | LOST checkpoint |
          unflushed-queue-file | SINGLE | LOST | queue | {} | SKIPPED_BY_FLUSH consumequeue/Explored/0/6000 |
          new | SINGLE | LOST | queue | {} | LOST consumequeue/Explored/0/6000 |
          empty-first-entry | SINGLE | HANGS | queue | {} | BLANK_START consumequeue/Explored/0/6000 |
          new | SINGLE | HANGS | queue | {} | LOST consumequeue/Explored/0/6000 |
          new | SINGLE | HANGS | commit-log | {} | BLANK_START commitlog/65536 |
          new | SINGLE | LOST | queue | {} | BLANK_START consumequeue/Explored/0/6000 |
          dledger-unsynced | DLEDGER | NOT_DURABLE | | {} | |
          dledger-torn-body | DLEDGER | UNEXPECTED | commit-log | {"value":"m differs in body"} | LOST dledger-n0/data/000 |
          revived-queue-entries | SINGLE | DAMAGED_STORE | commit-log | {"damage":"wrong-entry"} | |
          new | SINGLE | DAMAGED_STORE | queue | {"damage":"wrong-entry"} | |
          timer-loop | SINGLE | DOES_NOT_START | | {"logLine":"OutOfMemoryError"} | LOST timerlog/000 |
          timer-loop | SINGLE | DAMAGED_STORE | | {"damage":"broken-timers"} | LOST timerlog/000 |
          new | SINGLE | DAMAGED_STORE | | {"damage":"broken-timers"} | |
          new | SINGLE | DAMAGED_STORE | | {"damage":"broken-timers"} | LOST commitlog/000 |
          new | SINGLE | DOES_NOT_START | | {"logLine":"OutOfMemoryError"} | LOST commitlog/000 |
          new | SINGLE | DOES_NOT_START | | {"logLine":"NullPointerException"} | LOST timerlog/000 |
          new | SINGLE | NOT_DURABLE | | {} | |
          new | SINGLE | NOT_FOUND_BY_KEY | index | {} | |
          """)
  void shouldRecogniseOnlyTheImagesOfApachesDefects(
      String id,
      Topology topology,
      AnomalyKind kind,
      String page,
      String details,
      String loss,
      String empty)
      throws IOException {
    AnomalyDetails fields = JSON.readValue(details, AnomalyDetails.class);
    Configuration member = new Configuration(topology, Flush.SYNC, Map.of());
    ImageEvidence image =
        new ImageEvidence(
            Stream.ofNullable(page).map("page:"::concat).toList(),
            Stream.ofNullable(loss)
                .map(write -> write.split(" "))
                .map(write -> new LostWrite(write[1], WriteDamage.valueOf(write[0]), "Any words."))
                .toList(),
            Stream.ofNullable(empty).toList());

    DefectMatch known =
        KnownDefects.recognise(KnownDefects.of(APACHE, member), kind, fields, image);
    var ofMutant = KnownDefects.of(SystemTraits.reference("mutant"), member);

    assertThat(known == null ? "new" : known.id()).isEqualTo(id);
    assertThat(KnownDefects.recognise(ofMutant, kind, fields, image)).isNull();
  }

  @Test
  void shouldSpellTheAnomaliesAndFilesOfAllSignatures() {
    List<String> files = Stream.of(FileClass.values()).map(FileClass::label).toList();
    assertThat(KnownDefects.all())
        .flatMap(defect -> defect.signatures().images())
        .allSatisfy(
            image -> {
              assertThat(image.anomalies()).doesNotContain(AnomalyKind.OTHER);
              assertThat(Stream.ofNullable(image.lacks()).flatMap(Set::stream))
                  .allMatch(
                      kind ->
                          kind.matches("(page|metadata):(%s)".formatted(String.join("|", files))));
            });
  }

  @ParameterizedTest
  @CsvSource({
    "does-not-start, DOES_NOT_START",
    "hangs, HANGS",
    "lost, LOST",
    "skipped-by-tag, SKIPPED_BY_TAG",
    "not-found-by-key, NOT_FOUND_BY_KEY",
    "stored-elsewhere, STORED_ELSEWHERE"
  })
  void shouldReadTheNamesInStoredExplorations(
      String name, AnomalyKind kind, @TempDir Path directory) throws IOException {
    String stored =
        "{'symptom':'%s','permitted':true,'example':'','acknowledged':7}".formatted(name);
    Path file = Files.writeString(directory.resolve("finding.json"), stored.replace('\'', '"'));

    assertThat(Documents.read(file, ImageAnomaly.class))
        .isEqualTo(new ImageAnomaly(kind, true, "", 7, AnomalyDetails.NONE));
  }
}
