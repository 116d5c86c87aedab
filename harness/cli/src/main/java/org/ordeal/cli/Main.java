package org.ordeal.cli;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.ordeal.cli.live.ClusterCommand;
import org.ordeal.cli.live.ClusterFaultCommand;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine;

/** The {@code ordeal} command. */
public final class Main {

  private static final String NO_MEMORY =
      "ordeal: The heap of the harness is exhausted. Give it more, as in"
          + " ORDEAL_JAVA_OPTIONS=-Xmx2g.";

  private Main() {}

  public static void main(String[] arguments) {
    if (System.getProperty(ClusterCommand.CLIENT_LOG) == null) {
      System.setProperty(ClusterCommand.CLIENT_LOG, "org/ordeal/cli/no-client-log.xml");
    }
    System.exit(
        guarded(
            System.err,
            () ->
                execute(
                    new PrintWriter(System.out, true, System.out.charset()),
                    new PrintWriter(System.err, true, System.err.charset()),
                    arguments)));
  }

  /**
   * An error that nobody handles ends a JVM with 1, which here means that a promise was broken.
   *
   * @param command gives the exit code
   */
  static int guarded(PrintStream err, IntSupplier command) {
    try {
      return command.getAsInt();
    } catch (OutOfMemoryError exhausted) {
      // A constant: there may be no room for more.
      err.println(NO_MEMORY);
      return ExitCode.ENVIRONMENT.number();
    } catch (RuntimeException | Error unforeseen) {
      err.println("ordeal: This is a defect of Ordeal: " + unforeseen);
      unforeseen.printStackTrace(err);
      return ExitCode.INTERNAL.number();
    }
  }

  /**
   * Runs one command in this JVM.
   *
   * @return the exit code, see {@link org.ordeal.model.failure.ExitCode}
   */
  public static int execute(PrintWriter out, PrintWriter err, String... arguments) {
    return commandLine(out, err, arguments).execute(arguments);
  }

  static CommandLine commandLine(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = new CommandLine(new OrdealCommand());
    List<String> words = List.of(arguments);
    if (words.contains("cluster") || words.contains("completion")) {
      ClusterFaultCommand.addAll(
          Objects.requireNonNull(
              line.getSubcommands().get("cluster"), "it is one of its commands"));
    }
    line.setOut(out);
    line.setErr(err);
    Failures failures = new Failures(err, arguments);
    line.setParameterExceptionHandler(failures);
    line.setExecutionExceptionHandler(failures);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setUsageHelpAutoWidth(true);
    return line;
  }
}
