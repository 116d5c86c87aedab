package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
  @TempDir Path root;

  @BeforeEach
  void writeATree() throws IOException {
    Files.createDirectories(root.resolve("a/b"));
    Files.writeString(root.resolve("a/b/deep"), "1");
    Files.writeString(root.resolve("top"), "2");
  }

  @Test
  void shouldListFilesAtAnyDepthAndNoDirectory() throws IOException {
    assertThat(FileTree.files(root))
        .containsExactlyInAnyOrder(root.resolve("a/b/deep"), root.resolve("top"));
  }

  @Test
  void shouldEmptyADirectoryAndCountOnlyItsFiles() throws IOException {
    assertThat(FileTree.empty(root)).isEqualTo(2);
    assertThat(root).isEmptyDirectory();
  }

  /** Not every broker has the directory that a run wants to sync. */
  @Test
  void shouldSyncATreeAndIgnoreOneThatIsAbsent() {
    assertThatCode(() -> FileTree.sync(root)).doesNotThrowAnyException();
    assertThatCode(() -> FileTree.sync(root.resolve("absent"))).doesNotThrowAnyException();
  }
}
