package org.ordeal.runner.program;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Ascii;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.verdict.program.WireEvent.CheckRan;

/**
 * Runs the user's shell commands, one at a time.
 *
 * @param directory gets the output of the latest command
 * @param environment variables of every command and every instance
 */
record UserCommands(
    Path directory, Map<String, String> environment, RunClock clock, Duration timeout) {
  private static final Pattern NAME = Pattern.compile("\\b([\\w.-]++)[\\\\\"' ]*[:=]");

  /** Runs a command to its end, also after Ctrl-C: it may be the one that stops a service. */
  CheckRan run(String command, Map<String, String> more) {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", command)
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(LogTail.CONSOLE).toFile());
    builder.environment().putAll(environment);
    builder.environment().putAll(more);
    try {
      Process process = builder.start();
      int code =
          process
              .onExit()
              .thenApply(Process::exitValue)
              .completeOnTimeout(-1, timeout.toMillis(), TimeUnit.MILLISECONDS)
              .join();
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      String output =
          LogTail.of(directory, 10).stream().map(UserCommands::shown).collect(joining("\n"));

      return new CheckRan(clock.nanos(), code, output);
    } catch (IOException failed) {
      return new CheckRan(clock.nanos(), -1, failed.toString());
    }
  }

  /** Returns a line of output, shortened, without control characters, and up to any secret. */
  static String shown(String line) {
    String plain =
        Ascii.truncate(line, 1_000, "").replaceAll("\\e\\[[\\d;]*m|[\\p{Cc}&&[^\t]]", "");
    var names = NAME.matcher(plain).results().filter(name -> Secrets.isSecret(name.group(1)));
    String open =
        names
            .findFirst()
            .map(name -> plain.substring(0, name.end()) + Secrets.HIDDEN)
            .orElse(plain);
    List<String> words = Secrets.hidden(List.of(("-- " + open).split(" ", -1)));
    return Ascii.truncate(String.join(" ", words.subList(1, words.size())), 300, "...");
  }
}
