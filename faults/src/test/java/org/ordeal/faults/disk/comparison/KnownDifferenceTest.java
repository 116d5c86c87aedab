package org.ordeal.faults.disk.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownDifferenceTest {
  private static final Path PAGE = Path.of("../docs/developers/disk-model.md");
  private static final String BEGIN = "<!-- differences: written by KnownDifferenceTest -->\n";
  private static final String END = "<!-- end of differences -->\n";

  /** {@code -Dordeal.comparison.write=true} writes the table instead. */
  @Test
  void shouldBeInTheDocumentation() throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf(BEGIN) + BEGIN.length();
    int end = page.indexOf(END);
    if (Boolean.getBoolean("ordeal.comparison.write")) {
      Files.writeString(
          PAGE, page.substring(0, begin) + KnownDifference.table() + page.substring(end));
      return;
    }
    assertThat(page.substring(begin, end)).isEqualTo(KnownDifference.table());
  }

  @Test
  void shouldNotExplainWhatHasAnotherCause() {
    CrashCase synced = CrashCase.of("", Step.write("f", 'n', 0, 10), Step.fsync("f"));
    Difference lost =
        new Difference("f", Difference.Direction.KEEPS_LESS, "644, n*10", "644, empty");
    assertThat(KnownDifference.of(RealFileSystem.EXT4, synced, lost)).isEmpty();
  }

  private static boolean isKnown(CrashCase run, String real, String fault, String made) {
    Difference difference = Difference.of("f", state(real), state(fault), state(made));
    return KnownDifference.of(RealFileSystem.EXT4, run, difference).isPresent();
  }

  private static TreeState state(String line) {
    return new TreeState(new TreeMap<>(Map.of("f", line)));
  }

  @Test
  void shouldExplainAnEarlyCommitByWholeBlocksOnly() {
    CrashCase renamed = CrashCase.of("", Step.write("t", 'n', 0, 8192), Step.rename("t", "f"));
    assertThat(isKnown(renamed, "644, 0*8192", "644, n*8192", "644, n*8192")).isTrue();
    assertThat(isKnown(renamed, "644, o*100 0*50", "644, o*100 n*50", "644, o*100 n*50"))
        .as("size ahead of an append")
        .isFalse();
    assertThat(isKnown(renamed, "644, o*8192", "644, n*8192", "644, n*8192"))
        .as("old content")
        .isFalse();
    assertThat(isKnown(renamed, "644, n*8192", "600, n*8192", "600, n*8192"))
        .as("a mode")
        .isFalse();
    CrashCase other = CrashCase.of("", Step.rewrite("t", 'n', 8192), Step.write("f", 'n', 0, 8192));
    assertThat(isKnown(other, "644, 0*8192", "644, n*8192", "644, n*8192"))
        .as("another file was rewritten")
        .isFalse();
  }

  @Test
  void shouldExplainAnEarlyCommitOfAFileRewrittenThroughALink() {
    CrashCase linked = CrashCase.of("", Step.symlink("f", "s"), Step.rewrite("s", 'n', 4096));
    assertThat(isKnown(linked, "644, empty", "644, n*4096", "644, n*4096")).isTrue();
  }

  @Test
  void shouldNotExplainTheLossOfASyncedFile() {
    Step write = Step.write("f", 'n', 0, 4096);
    Step resize = Step.truncate("f", 4096);
    CrashCase unsynced = CrashCase.of("", write, resize, Step.fsync("g"));
    assertThat(isKnown(unsynced, "644, n*4096", "644, o*4096", "644, n*4096")).isTrue();
    CrashCase synced = CrashCase.of("", write, resize, Step.fsync("f"));
    assertThat(isKnown(synced, "644, n*4096", "644, o*4096", "644, n*4096")).isFalse();
  }

  @Test
  void shouldCountTheSyncOfAnotherNameOnlyForAFileThatWasRenamed() {
    CrashCase run =
        CrashCase.of("", Step.write("f", 'n', 0, 10), Step.rename("a", "b"), Step.fsync("b"));
    assertThat(run.isSynced("f")).isFalse();
    assertThat(run.isSynced("a")).isTrue();
    assertThat(run.isSynced("b")).isTrue();
  }
}
