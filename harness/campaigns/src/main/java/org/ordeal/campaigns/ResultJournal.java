package org.ordeal.campaigns;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;

/**
 * The results of jobs on disk, one file {@code KEY-N.json} each. The key is a digest of the
 * specification and the build. No result is ever replaced, so a later try cannot hide a failure.
 * For one thread at a time; a corrupt file gives a {@link UsageException} that names it.
 */
public final class ResultJournal<R> {
  private final Path directory;
  private final Class<R> type;
  private final String build;

  /** For each key, the number of results that this object has handed out, skipped or written. */
  private final Map<String, Integer> used = new HashMap<>();

  /**
   * Opens a directory, which need not exist.
   *
   * @param build identifies the harness and the system; results of another build do not count
   */
  public ResultJournal(Path directory, Class<R> type, String build) {
    this.directory = directory;
    this.type = type;
    this.build = build;
  }

  private String key(String digest) {
    return Documents.digest(build + digest).substring(0, 24);
  }

  private Path file(String key, int number) {
    return directory.resolve("%s-%d.json".formatted(key, number));
  }

  /** Returns the oldest result of a specification that counts and was not handed out yet. */
  Optional<R> take(String digest, Predicate<R> counts) {
    String key = key(digest);
    for (int next = used.getOrDefault(key, 0); Files.exists(file(key, next)); next++) {
      used.put(key, next + 1);
      R result = Documents.read(file(key, next), type);
      if (counts.test(result)) {
        return Optional.of(result);
      }
    }
    return Optional.empty();
  }

  /** Appends a result of a specification. */
  public void add(String digest, R result) {
    String key = key(digest);
    int number = 0;
    while (Files.exists(file(key, number))) {
      number++;
    }
    Documents.save(file(key, number), result);
    used.put(key, number + 1);
  }
}
