package org.ordeal.cli.console;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command of {@code ordeal}. Its call returns the exit code. */
public abstract class Subcommand implements Callable<Integer> {

  @Spec protected CommandSpec spec;

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Returns whether the command line has an option. */
  protected final boolean given(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /**
   * Refuses options that would have no effect.
   *
   * @param reason completes a sentence that begins with the option
   * @throws UsageException if the command line has one of them
   */
  public final void refuse(String reason, String... options) {
    for (String option : options) {
      if (given(option)) {
        throw new UsageException("%s %s.".formatted(option, reason));
      }
    }
  }

  /**
   * Refuses a name that is given twice to {@code --property}, of which only the last would count.
   */
  protected final void refuseRepeatedProperties() {
    Set<String> names = new HashSet<>();
    for (String given : spec.findOption("--property").originalStringValues()) {
      String name = given.split("=", 2)[0].strip();
      if (!names.add(name)) {
        throw new UsageException("--property %s is given twice.".formatted(name));
      }
    }
  }

  /** Returns the whole command line, word by word. */
  protected final List<String> commandLine() {
    List<String> command = new ArrayList<>(List.of("ordeal"));
    command.addAll(spec.root().commandLine().getParseResult().originalArgs());
    return command;
  }
}
