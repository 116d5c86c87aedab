import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/**
 * One JVM for all compilations of a build; the script {@code javac} beside this file starts it.
 *
 * <p>Each line of standard input is a request: the path of javac's argument file, a tab, and a path
 * REPLY. The compiler's messages go to REPLY.log, and then its exit code to REPLY.
 */
final class CompilerServer {

  /** Serves until the process ends whose id is the only argument. */
  public static void main(String[] arguments) {
    ProcessHandle maven = ProcessHandle.of(Long.parseLong(arguments[0])).orElseThrow();
    maven.onExit().thenRun(() -> System.exit(0));
    // The script notices the end of this JVM, and then compiles without it.
    Thread.setDefaultUncaughtExceptionHandler(
        (_, failure) -> {
          failure.printStackTrace();
          System.exit(1);
        });
    new BufferedReader(new InputStreamReader(System.in))
        .lines()
        .map(request -> request.split("\t"))
        .forEach(paths -> Thread.ofPlatform().start(() -> compile(paths[0], paths[1])));
  }

  private static void compile(String argumentFile, String reply) {
    try (PrintWriter log = new PrintWriter(reply + ".log")) {
      int code = ToolProvider.findFirst("javac").orElseThrow().run(log, log, "@" + argumentFile);
      log.flush();
      Files.writeString(Path.of(reply), String.valueOf(code));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
