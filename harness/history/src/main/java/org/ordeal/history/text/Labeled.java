package org.ordeal.history.text;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An enum that documents and the command line spell in lower case with hyphens. The names of its
 * constants are therefore part of the stored formats.
 */
public interface Labeled {

  /** Returns the name of the constant, such as {@code SYNC_MASTER}. */
  String name();

  /** Returns the spelling for people and documents, such as {@code sync-master}. */
  @JsonValue
  default String label() {
    return spelling(name());
  }

  /** Returns the label for the name of a constant. */
  static String spelling(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the constant with exactly this label; empty if there is none. */
  static <E extends Labeled> Optional<E> find(E[] constants, @Nullable String label) {
    return Arrays.stream(constants).filter(one -> one.label().equals(label)).findFirst();
  }
}
