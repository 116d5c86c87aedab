package org.ordeal.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

  /**
   * Returns the command that carries out a command line in another JVM, with the tests' classes.
   */
  public static List<String> inOwnJvm(List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dordeal.home=" + System.getProperty("ordeal.home"),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(arguments);
    return command;
  }
}
