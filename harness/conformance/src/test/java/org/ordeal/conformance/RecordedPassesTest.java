package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.format.TextFiles;

class RecordedPassesTest {

  @Test
  void shouldWriteRecordedAnswersAsTheyWereRead(@TempDir Path copy) throws IOException {
    RecordedAnswers.of("sending").write(copy, "sending");
    assertThat(copy.resolve("sending.json"))
        .hasContent(TextFiles.resource(CaseFiles.class, "answers/sending.json"));
  }

  @Test
  void shouldKeepTheAnswersOfCasesThatWereNotRun(@TempDir Path directory) throws Exception {
    Map<String, Answers> old = Map.of("5.5.1", new Answers(List.of(Map.of("code", "0"))));
    new RecordedAnswers(Map.of("first", old, "second", old, "removed", old))
        .write(directory, "sending");
    CaseFiles.Area area = CaseFiles.area("sending").only(each -> each.name().equals("first"));

    assertThat(new RecordedPasses(List.of(area), "5.5.1", directory).write(directory, 3)).isEmpty();

    assertThat(RecordedAnswers.read(directory, "sending").cases())
        .containsEntry("first", Map.of())
        .containsEntry("second", old)
        .doesNotContainKey("removed");
  }
}
