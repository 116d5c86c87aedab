package org.ordeal.conformance;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/**
 * Reads command lines of {@code mqadmin} from standard input and writes what each prints, followed
 * by a line {@link #END}. A JVM of its own, since the tool writes to the JVM's standard output.
 */
final class AdminProgram {

  /** Line that ends the output of a command. */
  static final String END = "-- end of command --";

  /** Folder in which the tool saves each message that it prints; it is not configurable. */
  private static final Path BODIES = Path.of("/tmp/rocketmq/msgbodys");

  private AdminProgram() {}

  public static void main(String[] arguments) throws IOException {
    PrintStream out = System.out;
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      ByteArrayOutputStream printed = new ByteArrayOutputStream();
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      MQAdminStartup.main0(line.strip().split("\\s+"), null);
      System.out.flush();
      deleteBodies(printed.toString(StandardCharsets.UTF_8), BODIES);
      out.write(printed.toByteArray());
      out.println();
      out.println(END);
      out.flush();
    }
  }

  /** Deletes the saved messages that an output names, and their two folders if these are empty. */
  static void deleteBodies(String printed, Path folder) {
    // Only a plain name: the id comes from the broker under test.
    Matcher saved =
        Pattern.compile("(?m)" + Pattern.quote(folder + "/") + "([\\w-]+)$").matcher(printed);
    List<Path> files =
        new ArrayList<>(saved.results().map(each -> folder.resolve(each.group(1))).toList());
    if (files.isEmpty()) {
      return;
    }
    files.add(folder);
    files.add(Objects.requireNonNull(folder.getParent()));
    try {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    } catch (IOException inUse) {
      // The folder also has files of other programs.
    }
  }
}
