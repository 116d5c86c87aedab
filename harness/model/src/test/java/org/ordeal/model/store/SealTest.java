package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.Seal.PlannedStage;

class SealTest {

  private static final List<String> COVERED = List.of("history.jsonl", "durable", "stores.json");

  @TempDir Path directory;
  private Seal seal;

  @BeforeEach
  void sealAFailedTry() throws IOException {
    Files.writeString(directory.resolve("history.jsonl"), "one\ntwo\n");
    Files.writeString(Files.createDirectory(directory.resolve("durable")).resolve("n0"), "times");
    seal = Seal.write(directory, Verdict.FAIL, List.of(new PlannedStage("load", true)), COVERED);
  }

  private String reason() {
    return ((SealState.Broken) Seal.verify(directory)).reason();
  }

  @Test
  void shouldStayIntactWhenReportsAreWrittenOrTheFolderIsLinked(@TempDir Path other)
      throws IOException {
    Files.writeString(directory.resolve("report.html"), "new");
    Path link = Files.createSymbolicLink(other.resolve("link"), directory);

    assertThat(Seal.verify(link)).isEqualTo(new SealState.Intact(seal));
  }

  @Test
  void shouldStayIntactWhenTheHistoryIsPacked() throws IOException {
    pack("one\ntwo\n");
    Files.delete(directory.resolve("history.jsonl"));

    assertThat(Seal.verify(directory)).isEqualTo(new SealState.Intact(seal));
  }

  @Test
  void shouldBreakWhenAnotherPackedHistoryHidesTheSealedOne() throws IOException {
    pack("one\n");

    assertThat(reason())
        .isEqualTo(
            "history.jsonl has 4 bytes, and was sealed with 8. The sealed verdict was fail.");
  }

  private void pack(String history) throws IOException {
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(directory.resolve("history.jsonl.gz")))) {
      out.write(history.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
  }

  @Test
  void shouldNameAFileThatWasAddedOrDeleted() throws IOException {
    Files.writeString(directory.resolve("stores.json"), "{}");
    assertThat(reason()).startsWith("stores.json was added");

    Files.delete(directory.resolve("durable/n0"));
    assertThat(reason()).startsWith("durable/n0 is missing.");
  }

  @Test
  void shouldBreakWhenItsOwnVerdictIsEdited() throws IOException {
    edit("\"fail\"", "\"pass\"");

    assertThat(reason()).isEqualTo("seal.json was changed.");
  }

  @Test
  void shouldRefuseANewerFormat() throws IOException {
    edit("\"format\" : 3", "\"format\" : 4");

    assertThat(reason()).contains("has format 4", "reads formats up to 3");
  }

  private void edit(String old, String replacement) throws IOException {
    Path file = directory.resolve(Seal.NAME);
    Files.writeString(file, Files.readString(file).replace(old, replacement));
  }

  @Test
  void shouldSealNoPassThatSkippedAStage() {
    List<PlannedStage> stages = List.of(new PlannedStage("final-read", false));

    assertThatThrownBy(() -> Seal.write(directory, Verdict.PASS, stages, COVERED))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldBeMissingWithoutTheDirectory() {
    assertThat(Seal.verify(directory.resolve("gone"))).isEqualTo(new SealState.Missing());
  }

  @Test
  void shouldNoticeEveryCutOrChangeThatAltersItsMeaning() throws IOException {
    Random random = new Random(1);
    List<Path> files = FileTree.files(directory).stream().sorted().toList();
    for (int i = 0; i < 500; i++) {
      Path file = files.get(random.nextInt(files.size()));
      byte[] whole = Files.readAllBytes(file);
      int at = random.nextInt(whole.length);
      byte[] damaged = Arrays.copyOf(whole, random.nextBoolean() ? at : whole.length);
      if (at < damaged.length) {
        damaged[at] ^= (byte) (1 << random.nextInt(8));
      }
      Files.write(file, damaged);

      // The seal's last line break, for one, means nothing.
      if (Seal.verify(directory) instanceof SealState.Intact(Seal read)) {
        assertThat(file).hasFileName(Seal.NAME);
        assertThat(read).isEqualTo(seal);
      }
      Files.write(file, whole);
    }
  }
}
