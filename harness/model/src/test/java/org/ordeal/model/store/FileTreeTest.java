package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

  @Test
  void shouldKeepTheDirectoryOfAFasterCommandAndLeaveNoScratch() throws IOException {
    Path wanted = root.resolve("cache/entry");

    FileTree.cached(
        wanted,
        scratch -> {
          FileTree.cached(wanted, other -> with(other, "first"));
          return with(scratch, "second");
        });

    assertThat(FileTree.files(root.resolve("cache"))).containsExactly(wanted.resolve("first"));
  }

  private static Path with(Path directory, String file) throws IOException {
    Files.createFile(directory.resolve(file));
    return directory;
  }

  @Test
  void shouldCacheNothingIfTheWorkFails() {
    Path wanted = root.resolve("cache/entry");

    assertThatThrownBy(() -> FileTree.cached(wanted, scratch -> scratch.resolve("absent")))
        .isInstanceOf(IOException.class);
    assertThat(root.resolve("cache")).isEmptyDirectory();
  }

  /** Not every broker has the directory that a run wants to sync. */
  @Test
  void shouldSyncATreeAndIgnoreOneThatIsAbsent() {
    assertThatCode(() -> FileTree.sync(root)).doesNotThrowAnyException();
    assertThatCode(() -> FileTree.sync(root.resolve("absent"))).doesNotThrowAnyException();
  }
}
