package org.ordeal.cluster.runtime;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Programs of util-linux through which nodes are started. Each replaces itself by the next, so the
 * process id is the node's. A wrapper is tried once, and left out if it fails. Thread-safe.
 */
public enum ChildWrapper {
  SETSID("Ctrl-C reaches the harness only", "setsid"),

  /** {@code --pdeathsig} came with util-linux 2.33. */
  SETPRIV("nodes end with the harness, even when it is killed", "setpriv --pdeathsig KILL --");

  private static final Supplier<List<String>> WORKING =
      Suppliers.memoize(
          () ->
              Arrays.stream(values())
                  .filter(wrapper -> wrapper.failure().isEmpty())
                  .flatMap(wrapper -> wrapper.words().stream())
                  .toList());

  private final String benefit;
  private final String command;

  ChildWrapper(String benefit, String command) {
    this.benefit = benefit;
    this.command = command;
  }

  /** Returns the words to put before a node's command: those of all wrappers that work here. */
  public static List<String> prefix() {
    return WORKING.get();
  }

  /** Returns what the wrapper is good for, as a clause. */
  String benefit() {
    return benefit;
  }

  List<String> words() {
    return List.of(command.split(" "));
  }

  /** Starts a child through the wrapper, and returns the error; empty if that works. */
  Optional<String> failure() {
    return failure(words());
  }

  static Optional<String> failure(List<String> wrapper) {
    List<String> words = new ArrayList<>(wrapper);
    words.addAll(List.of("/bin/sh", "-c", ":"));
    try {
      Process child = new ProcessBuilder(words).redirectErrorStream(true).start();
      child.getOutputStream().close();
      String printed = child.inputReader().readAllAsString();
      int exit = child.onExit().join().exitValue();
      return exit == 0
          ? Optional.empty()
          : Optional.of(printed.lines().findFirst().orElse("exit code " + exit));
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()).strip());
    }
  }
}
