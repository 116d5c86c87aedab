package org.ordeal.stores;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ordeal.cluster.wire.LenientJson;

/**
 * A JSON file below {@code config}, or else its backup, as {@code ConfigManager.load} reads it.
 *
 * @param name such as {@code topics.json}
 * @param path the file that has the content
 */
record ConfigFile(String name, Path path, ConfigState state, Map<?, ?> content) {
  /** A longer file does not fit into a small heap once it is parsed. */
  private static final int MAX_TEXT_BYTES = 16 << 20;

  /** The outcomes of loading. Only {@link #REFUSED} keeps a broker from starting. */
  enum ConfigState {
    READ("is read"),
    BACKUP("cannot be read, and the broker takes its older .bak file"),
    /** Too large, or replaced by RocksDB. */
    UNREAD("was not read"),
    ABSENT("is absent"),
    EMPTY("is empty"),
    BROKEN("cannot be read"),
    REFUSED("and its .bak file cannot be read");

    private final String text;

    ConfigState(String text) {
      this.text = text;
    }
  }

  static ConfigFile read(Path root, String name) throws IOException {
    Path file = root.resolve("config").resolve(name);
    Path backup = file.resolveSibling(name + ".bak");
    if (file.toFile().length() > MAX_TEXT_BYTES) {
      return new ConfigFile(name, file, ConfigState.UNREAD, Map.of());
    }
    ConfigState state = ConfigState.ABSENT;
    for (Path one : List.of(file, backup)) {
      String text = text(one);
      if (text.isEmpty()) {
        boolean first = state == ConfigState.ABSENT && Files.isRegularFile(one);
        state = first ? ConfigState.EMPTY : state;
        continue;
      }
      try {
        if (LenientJson.parse(text) instanceof Map<?, ?> content) {
          return new ConfigFile(
              name, one, one.equals(file) ? ConfigState.READ : ConfigState.BACKUP, content);
        }
      } catch (IllegalArgumentException | StackOverflowError broken) {
        // It counts as any other text that is no object.
      }
      state = one.equals(file) ? ConfigState.BROKEN : ConfigState.REFUSED;
    }
    return new ConfigFile(name, file, state, Map.of());
  }

  /** Returns the start of a text file; nothing if it is absent, or a folder. */
  static String text(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return "";
    }
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
    } catch (NoSuchFileException replacedMeanwhile) {
      return "";
    }
  }

  boolean isUsable() {
    return state == ConfigState.READ || state == ConfigState.BACKUP || state == ConfigState.UNREAD;
  }

  String describe() {
    return "config/%s %s".formatted(name, state.text);
  }
}
