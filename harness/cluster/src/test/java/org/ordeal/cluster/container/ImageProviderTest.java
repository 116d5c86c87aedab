package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageProviderTest {

  @TempDir private Path directory;

  @Test
  void shouldTakeJarsOutOfAnArchiveAndNothingElse() throws IOException {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
      put(tar, new TarArchiveEntry("lib/rocketmq-broker-5.1.0.jar"), "broker");
      put(tar, new TarArchiveEntry("lib/../../escaped.jar", true), "no");
      put(tar, new TarArchiveEntry("/lib/absolute.jar", true), "no");
      put(tar, new TarArchiveEntry("lib/deep/below.jar"), "no");
      put(tar, new TarArchiveEntry("lib/readme.txt"), "no");
      TarArchiveEntry link = new TarArchiveEntry("lib/link.jar", TarConstants.LF_SYMLINK);
      link.setLinkName("/etc/passwd");
      tar.putArchiveEntry(link);
      tar.closeArchiveEntry();
    }
    Path into = Files.createDirectory(directory.resolve("into"));

    ImageProvider.unpack(new ByteArrayInputStream(archive.toByteArray()), into);

    try (var found = Files.walk(directory)) {
      assertThat(found.filter(path -> !Files.isDirectory(path)))
          .containsExactly(into.resolve("lib/rocketmq-broker-5.1.0.jar"));
    }
  }

  private static void put(TarArchiveOutputStream tar, TarArchiveEntry entry, String content)
      throws IOException {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    entry.setSize(bytes.length);
    tar.putArchiveEntry(entry);
    tar.write(bytes);
    tar.closeArchiveEntry();
  }
}
