package org.ordeal.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;
import picocli.CommandLine;

/** Checks a sound store of Apache RocketMQ 5.1.4 whose log is on two disks. */
class StoreCheckOptionsTest {
  @TempDir Path directory;

  @BeforeEach
  void unpack() throws Exception {
    Path archive = Path.of(Resources.getResource(getClass(), "two-disks.zip").toURI());
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      for (Path file : FileTree.files(zip.getPath("/"))) {
        Path copy = directory.resolve(file.toString().substring(1));
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(file, copy);
      }
    }
  }

  /** Returns the verdict or the refusal, and then the output. */
  private String check(String inputs, boolean json, String... options) throws IOException {
    StoreCheckOptions check = CommandLine.populateCommand(new StoreCheckOptions(), options);
    List<Path> paths = Stream.of(inputs.split(" ")).map(directory::resolve).toList();
    StringWriter text = new StringWriter();
    try {
      assertThat(check.appliesTo(paths)).isTrue();
      Verdict verdict = check.check(paths, json, new PrintWriter(text), new PrintWriter(text));
      return verdict + " " + text;
    } catch (UsageException refused) {
      return "USAGE " + refused.getMessage();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "broker.conf, UNKNOWN, no broker has tried it. Its log has 120 messages",
    "store broker.conf, UNKNOWN, no broker has tried it. Its log has 120 messages",
    "store disk2, UNKNOWN, no broker has tried it. Its log has 120 messages",
    "store disk2/commitlog, UNKNOWN, no broker has tried it. Its log has 120 messages",
    "store store/commitlog disk2, UNKNOWN, no broker has tried it. Its log has 120 messages",
    "store, UNKNOWN, Does storePathCommitLog name other folders?",
    "store other.conf, USAGE, There is no file",
    "store store broker.conf, USAGE, one property file for each store"
  })
  void shouldFindTheFoldersOfALog(String inputs, String verdict, String said) throws IOException {
    assertThat(check(inputs, false)).startsWith(verdict).contains(said);
  }

  @Test
  void shouldAskForAFolderThatTheUserMayHaveForgotten() throws IOException {
    String question = "Does storePathCommitLog name other folders?";
    assertThat(check("store disk2", false)).doesNotContain(question);

    Files.move(directory.resolve("store/commitlog"), directory.resolve("disk1"));

    assertThat(check("store disk2", false)).startsWith("FAIL").contains(question);
  }

  @Test
  void shouldNotMixACopyWithTheLogOfTheOriginal() throws IOException {
    FileTree.copy(directory.resolve("store"), Files.createDirectory(directory.resolve("copy")));
    assertThat(check("copy broker.conf", false))
        .startsWith("UNKNOWN")
        .doesNotContain("120 messages");
    assertThat(check("copy disk2 broker.conf", false))
        .contains("no broker has tried it. Its log has 120 messages");
  }

  @Test
  void shouldWriteARepairOnlyIntoANewFolderOutsideOfTheStore() throws IOException {
    Files.writeString(directory.resolve("disk2/commitlog/notes"), "x");
    assertThat(check("broker.conf", false, "--write-repair", directory + "/store/repair"))
        .contains("USAGE", "outside");
    assertThat(check("broker.conf", false, "--write-repair", directory.toString()))
        .contains("USAGE", "exists");

    assertThat(check("broker.conf", false, "--write-repair", directory + "/repair"))
        .startsWith("FAIL")
        .contains("Repair, untried", "run: sh ");
    assertThat(directory.resolve("repair/repair.sh")).content().contains("disk2/commitlog/notes");
    assertThat(check("broker.conf", true))
        .hasLineCount(1)
        .contains("\"repair\":{", "\"backlogs\":[");
  }
}
