package org.ordeal.cluster.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerImageTest {
  @TempDir Path directory;

  @Test
  void shouldGiveTheSameIdForTheSameContentWhateverItsAge() throws IOException {
    assertThat(save("hello", 2_000_000)).isEqualTo(save("hello", 1_000));
  }

  @Test
  void shouldGiveAnotherIdForOtherContent() throws IOException {
    assertThat(save("hullo", 1_000)).isNotEqualTo(save("hello", 1_000));
  }

  @Test
  void shouldWriteAnArchiveWithNameProgramAndHealthCheck() throws IOException {
    save("hello", 1_000);

    assertThat(new String(member("manifest.json"), StandardCharsets.UTF_8))
        .contains("config.json", "ordeal/test:1");
    assertThat(new String(member("config.json"), StandardCharsets.UTF_8))
        .contains(
            "\"Cmd\":[\"warmly\"]",
            "\"org.ordeal\":\"image\"",
            "\"Test\":[\"CMD\",\"/opt/greeting\",\"--quietly\"]");
  }

  @Test
  void shouldKeepModesCopyLinksAndDateNothingInALayer() throws IOException {
    save("hello", 2_000_000);

    List<String> entries = new ArrayList<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            new GZIPInputStream(new ByteArrayInputStream(member(".tar.gz"))))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        assertThat(entry.getLastModifiedTime()).isEqualTo(FileTime.fromMillis(1_000));
        entries.add(
            "%s %o %d %d"
                .formatted(
                    entry.getName(),
                    entry.getMode() & 0777,
                    entry.getLongUserId(),
                    entry.getSize()));
      }
    }
    assertThat(entries)
        .containsExactly(
            "data/ 777 1000 0",
            "opt/ 755 0 0",
            "opt/greeting 755 0 5",
            "opt/link 755 0 5",
            "opt/text 644 0 2");
  }

  private String save(String text, long modifiedMillis) throws IOException {
    Path source = Files.createDirectory(directory.resolve(text + modifiedMillis));
    Path file = Files.writeString(source.resolve("greeting"), text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(modifiedMillis));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    Files.createSymbolicLink(source.resolve("link"), file);
    Path cache = directory.resolve("cache");
    Layer layer =
        new Layer(cache)
            .tree("/opt", source)
            .text("/opt/text", "hi")
            .directory("/data", "777", "1000");
    return new ContainerImage(
            "ordeal/test:1",
            ContainerImage.withHealthCheck(List.of("/opt/greeting", "--quietly"), cache)
                .addFileEntriesLayer(layer.entries())
                .setProgramArguments("warmly"),
            cache)
        .save(directory.resolve("new/image.tar"));
  }

  private byte[] member(String status) throws IOException {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(Files.newInputStream(directory.resolve("new/image.tar")))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (entry.getName().endsWith(status)) {
          return tar.readAllBytes();
        }
      }
    }
    throw new AssertionError("The archive has no " + status);
  }
}
