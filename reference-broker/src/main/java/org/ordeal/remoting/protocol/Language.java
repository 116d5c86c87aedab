package org.ordeal.remoting.protocol;

import java.util.Arrays;

/** The language of a peer's client library, as headers name it; each with its binary code. */
public enum Language {
  JAVA,
  CPP,
  DOTNET,
  PYTHON,
  DELPHI,
  ERLANG,
  RUBY,
  OTHER,
  HTTP,
  GO,
  PHP,
  OMS,
  RUST,
  NODE_JS;

  /** The language of that name, {@link #OTHER} where the name is not known. */
  static Language named(String name) {
    return Arrays.stream(values()).filter(one -> one.name().equals(name)).findAny().orElse(OTHER);
  }

  /** The language of that code, {@link #OTHER} where the code is not known. */
  static Language of(byte code) {
    // The constants stand in the order of their codes.
    return code >= 0 && code < values().length ? values()[code] : OTHER;
  }
}
