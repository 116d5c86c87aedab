package org.ordeal.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * A command line that a test carried out in its own JVM.
 *
 * @param code exit code
 * @param output standard output, then standard error
 */
public record CommandRun(int code, String output) {

  /** Carries out a command line. */
  public static CommandRun of(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    return new CommandRun(code, out + "\n" + err);
  }
}
