package org.ordeal.cluster.systems;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.store.FileTree;

/**
 * Answers that are costly to work out, kept for as long as the files that they rest on do not
 * change. Safe for concurrent commands. A cache that cannot be used only costs time.
 *
 * <p>A change is noticed as Git notices it: by size, inode and the time of the last change, which
 * no program can set. An answer about a file that has only just changed is not kept, since another
 * change could get the same time.
 *
 * @param directory has one file for each question
 * @param settling age that every file must have
 */
record FileCache(Path directory, Duration settling) {

  /** Returns the answers in the user's cache. */
  static FileCache ofUser() {
    return new FileCache(Machine.cache("answers"), Duration.ofSeconds(2));
  }

  /**
   * Returns the answer to a question, from the cache or else from the supplier.
   *
   * @param files gives the files that an answer rests on
   */
  String answer(String question, Function<String, List<Path>> files, Supplier<String> supplier) {
    Path entry = directory.resolve(Digests.ofText(question));
    Instant settled = Instant.now().minus(settling);
    try {
      String[] kept = Files.readString(entry).split("\n", 2);
      if (kept.length == 2 && kept[0].equals(seal(kept[1], files.apply(kept[1]), settled))) {
        return kept[1];
      }
    } catch (IOException | IllegalArgumentException | UnsupportedOperationException unknown) {
      // It is worked out again.
    }
    String answer = supplier.get();
    try {
      String seal = seal(answer, files.apply(answer), settled);
      FileTree.replace(entry, (seal + "\n" + answer).getBytes(StandardCharsets.UTF_8));
    } catch (IOException | UnsupportedOperationException notKept) {
      // The next command works it out again.
    }
    return answer;
  }

  private static String seal(String answer, List<Path> files, Instant settled) throws IOException {
    StringBuilder text = new StringBuilder(answer);
    for (Path file : files) {
      var state = new TreeMap<>(Files.readAttributes(file, "unix:size,ino,ctime,lastModifiedTime"));
      if (!(state.get("ctime") instanceof FileTime changed)
          || changed.toInstant().isAfter(settled)) {
        throw new IOException(file + " has only just changed.");
      }
      text.append('\n').append(file).append(state);
    }
    return Digests.ofText(text.toString());
  }
}
