package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Results;
import org.ordeal.model.failure.UsageException;
import tools.jackson.databind.JsonNode;

/** Each step on a fragment. {@code StoredFormatsTest} opens whole directories of each release. */
class MigrationsTest {

  private static final String STAKES = "{'faults':[{'fault':'kill','stakes':['work-due']}]}";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          run.json | {'traits':{'unpromised':['SECOND_COMMITS','READS_BEFORE_INDEXING','KEYS_AFTER_FAULTS']}} | /traits/unpromised | ['GROUP_OFFSETS','STALE_READS','KEYS_AFTER_FAULTS']
          evidence.json | {'faults':[{'fault':'kill','stakes':{'work-due':true}}]} | /faults/0 | {'fault':'kill','preconditions':{'work-due':true}}
          evidence.json | {'nodes':{'traces':{'stakes':['line']}}} | /nodes/traces | {'stakes':['line']}
          evidence.json | {'nodes':{'reasons':['n1 did not serve again in time.']}} | /nodes/lastLogs | {'n1':'in time.'}
          results.json | {'proven':[{'exposed':[{'kind':'pop-acknowledgement'}]}]} | /proven/0/exposed/0/kind | 'offset-commit'
          results.json | {'exposure':{'times':[{}]}} | /guarantees/0/tested | true
          results.json | {'faults':[{'took':true,'traits':{'effects':['drops-unsynced'],'wording':''}}]} | /guarantees/0/tested | true
          results.json | {'faults':[{'took':false,'traits':{'effects':['drops-unsynced'],'wording':''}}]} | /guarantees/0/tested | false
          stores.json | {'anomalies':[{'summary':'t/0: offset 3 (log position 77); gone','details':{}}]} | /anomalies/0/details | {'logPosition':77}
          stores.json | {'anomalies':[{'summary':'(log position 77)','details':{'logPosition':5}}]} | /anomalies/0/details | {'logPosition':5}
          exploration.json | {'doubts':['Cut.']} | /doubts | [{'kind':'undecided-check','sentence':'Cut.'}]
          conformance.json | {'cases':[{'comparison':{'outcome':'UNSTEADY'}}]} | /cases/0/comparison/outcome | 'FLAKY'
          """)
  void shouldConvertAnOlderDocumentAndLeaveItsFileAlone(
      String name, String stored, String part, String current) throws IOException {
    Path file = write(name, stored);

    assertThat(Documents.read(file, JsonNode.class).at(part)).hasToString(json(current));
    assertThat(file).hasContent(json(stored));
  }

  @Test
  void shouldConvertASpecificationOnlyInAnOlderRun() throws IOException {
    Path spec = write("spec.json", STAKES);
    assertThat(Documents.read(spec, JsonNode.class)).hasToString(json(STAKES));

    write("run.json", "{}");
    assertThat(Documents.read(spec, JsonNode.class).at("/faults/0/preconditions")).hasSize(1);

    RunFormat.write(directory);
    assertThat(Documents.read(spec, JsonNode.class)).hasToString(json(STAKES));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "7",
        "{",
        "{}",
        "{'faults':[{'took':true,'traits':7}]}",
        "{'faults':7,'failures':[1],'exposure':[]}"
      })
  void shouldRefuseACorruptDocumentOfAnOlderRunByItsName(String stored) throws IOException {
    Path file = write("results.json", stored);

    assertThatThrownBy(() -> Documents.read(file, Results.class))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith(file.toString());
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), json(text));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
