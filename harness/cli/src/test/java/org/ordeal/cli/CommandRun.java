package org.ordeal.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.ordeal.model.failure.ExitCode;

/**
 * A command line that a test carried out in its own JVM.
 *
 * @param code exit code
 * @param output standard output, then standard error, of every try
 */
public record CommandRun(int code, String output) {

  private static final int TRIES = 4;

  /**
   * Carries out a run, and again while it proves nothing, as it may on a busy machine: at most four
   * times.
   */
  public static CommandRun untilConclusive(String... arguments) {
    CommandRun run = once(arguments);
    for (int tries = 1; run.code == ExitCode.INCONCLUSIVE.number() && tries < TRIES; tries++) {
      CommandRun next = once(arguments);
      run = new CommandRun(next.code, run.output + "\n" + next.output);
    }
    return run;
  }

  private static CommandRun once(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    return new CommandRun(code, out + "\n" + err);
  }
}
