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
import org.ordeal.model.failure.UsageException;

class StoreLocationTest {
  @TempDir Path here;

  @ParameterizedTest
  @CsvSource({
    "README.md, store",
    "store/.gitkeep, store",
    "store/log/20270101T000000.000/run.json store/notes.txt, store",
    "store/log/20270101T000000.000/run.json ordeal-store/ledger.jsonl, store",
    "store/cluster/cluster.kind, store",
    "store/pom.xml, ordeal-store",
    "store/pom.xml store/log/20270101T000000.000/run.json, ordeal-store",
    "store/commitlog/00000000000000000000, ordeal-store",
    "store/store.go, ordeal-store",
    "store/entries/index.js, ordeal-store",
    "store/index.html, ordeal-store",
    "store/matrix/a/entries/b/log/20270101T000000.000/run.json store/notes.txt, store",
    "store, ordeal-store",
    "ordeal-store/ledger.jsonl, ordeal-store"
  })
  void shouldTakeOnlyAFolderOfItsOwn(String files, String store) throws IOException {
    create(files);

    assertThat(StoreLocation.byDefault(here)).isEqualTo(here.resolve(store));
  }

  @ParameterizedTest
  @ValueSource(strings = {"index.html", "summary.md", "junit.xml"})
  void shouldRefuseAFolderInWhichASummaryWouldReplaceAFileOfTheUser(String name)
      throws IOException {
    create("store/ledger.jsonl");
    Files.writeString(here.resolve("store").resolve(name), "Our notes on Ordeal");

    assertThatThrownBy(() -> StoreLocation.checked(here.resolve("store")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("would replace its " + name);
    assertThatThrownBy(() -> StoreLocation.byDefault(here)).hasMessageContaining(name);
  }

  @Test
  void shouldMoveOnlyItsOwnLinkToTheLatestRun() throws IOException {
    Path latest = Files.writeString(here.resolve("latest"), "1.2");
    RunDirectory.create(here, "log");
    assertThat(latest).hasContent("1.2");

    Files.delete(latest);
    Files.createSymbolicLink(latest, Path.of("release-1.2"));
    RunDirectory.create(here, "log");
    assertThat(Files.readSymbolicLink(latest)).hasToString("release-1.2");

    Files.delete(latest);
    FileTree.delete(RunDirectory.create(here, "log").path());
    Path last = RunDirectory.create(here, "log").path();
    assertThat(latest.toRealPath()).isEqualTo(last.toRealPath());
  }

  @Test
  void shouldRefuseANamedFolderOfSources() throws IOException {
    create("store/pom.xml results/notes.txt");

    assertThat(StoreLocation.checked(here.resolve("results"))).isEqualTo(here.resolve("results"));
    assertThatThrownBy(() -> StoreLocation.checked(here.resolve("store")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("it has pom.xml");
  }

  @Test
  void shouldPruneOnlyTheNodesOfATryThatALedgerLists() throws IOException {
    String run = "tries/a/log/20270101T000000.000/";
    create(run + "run.json " + run + "results.json " + run + "nodes/log");

    assertThat(Pruning.plan(here, 0))
        .map(Pruning::target)
        .containsExactly(here.resolve(run + "nodes"));
  }

  private void create(String files) throws IOException {
    for (String name : files.split(" ", -1)) {
      Files.createDirectories(here.resolve(name).getParent());
      Files.createFile(here.resolve(name));
    }
  }
}
