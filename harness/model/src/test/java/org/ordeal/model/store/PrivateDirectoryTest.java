package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.model.configuration.Secrets;

class PrivateDirectoryTest {
  private static final Secrets SECRETS = Secrets.of(Map.of("sslPassword", "Canary7"));

  @TempDir Path run;
  @TempDir Path root;

  @Test
  void shouldReplaceABorrowedFolderOnlyWhenItIsPublished() throws IOException {
    Path nodes = Files.createDirectory(run.resolve("nodes"));
    Files.writeString(nodes.resolve("abort"), "1");
    Files.writeString(nodes.resolve("log"), "first");
    try (PrivateDirectory own = PrivateDirectory.open(run, SECRETS, root)) {
      own.borrow("nodes");
      Files.delete(own.path().resolve("nodes/abort"));
      Files.writeString(own.path().resolve("nodes/log"), " Canary7", StandardOpenOption.APPEND);
      assertThat(nodes.resolve("log")).hasContent("first");

      own.publishAll();
    }

    assertThat(FileTree.files(run)).containsExactly(nodes.resolve("log"));
    assertThat(nodes.resolve("log")).hasContent("first *******");
  }

  @Test
  void shouldKeepASecretOutOfTheStoreAtAnyMoment() throws IOException {
    try (PrivateDirectory own = PrivateDirectory.open(run, SECRETS, root)) {
      own.share("nodes/c0");
      Files.writeString(own.path().resolve("nodes/c0/operations"), "sent");
      Path broker = Files.createDirectories(own.path().resolve("nodes/n0"));
      Files.writeString(broker.resolve("console.log"), "read Canary7");

      assertThat(FileTree.files(run, FileVisitOption.FOLLOW_LINKS))
          .containsExactly(run.resolve("nodes/c0/operations"));
      assertThat(Files.getPosixFilePermissions(own.path()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));

      own.publish("nodes");
    }

    assertThat(run.resolve("nodes/n0/console.log")).hasContent("read *******");
    assertThat(run.resolve("nodes/c0/operations")).hasContent("sent");
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void shouldPublishFoldersOfAnyNameAndNotItsLock() throws IOException {
    Path result = run.resolve("not-made-yet");
    try (PrivateDirectory own = PrivateDirectory.open(result, SECRETS, root)) {
      Path area = Files.createDirectories(own.path().resolve("restarts-1/nodes"));
      Files.writeString(area.resolve("broker.conf"), "sslPassword=Canary7");
      Files.writeString(own.path().resolve("helper.log"), "Canary7");

      own.publishAll();
    }

    assertThat(FileTree.files(result))
        .containsExactlyInAnyOrder(
            result.resolve("helper.log"), result.resolve("restarts-1/nodes/broker.conf"))
        .allSatisfy(file -> assertThat(file).content().endsWith("*******"));
  }

  @Test
  void shouldDeleteWhatAKilledCommandHasLeftAndNothingThatIsInUse() throws IOException {
    Path killed = Files.createDirectory(root.resolve("0-1"));
    Files.createFile(killed.resolve(".lock"));
    Files.createSymbolicLink(killed.resolve("shared"), run);
    Files.createFile(run.resolve("operations"));

    try (PrivateDirectory first = PrivateDirectory.open(run, SECRETS, root);
        PrivateDirectory second = PrivateDirectory.open(run, SECRETS, root)) {
      assertThat(FileTree.directories(root)).containsOnly(first.path(), second.path());
    }
    assertThat(run.resolve("operations")).exists();
  }

  @Test
  void shouldBeTheDirectoryItselfWithoutSecrets() throws IOException {
    try (PrivateDirectory own = PrivateDirectory.open(run, Secrets.of(Map.of("a", "b")), root)) {
      assertThat(own.path()).isEqualTo(run);
    }
    assertThat(run).exists();
  }
}
