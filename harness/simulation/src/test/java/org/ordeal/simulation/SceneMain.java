package org.ordeal.simulation;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.ordeal.simulation.kernel.KernelReport;
import org.ordeal.simulation.kernel.KernelSettings;
import org.ordeal.simulation.kernel.ProcessSetup;
import org.ordeal.simulation.load.RewritingLoader;

/** A JVM that answers each line {@code CLASS METHOD SEED} with the outcome of that scene. */
final class SceneMain {
  private SceneMain() {}

  /** The arguments are the classes of the scenes, and a directory for their files. */
  public static void main(String[] arguments) throws IOException {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var out =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    ClassLoader loader = new RewritingLoader(List.of(Path.of(arguments[0])), _ -> true);
    Simulation simulation = new Simulation();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ");
      Object[] result = {""};
      KernelReport report =
          simulation.run(
              KernelSettings.of(Long.parseLong(words[2])),
              Path.of(arguments[1]),
              ProcessSetup.plain("first", loader),
              () -> {
                try {
                  result[0] = loader.loadClass(words[0]).getMethod(words[1]).invoke(null);
                } catch (InvocationTargetException thrown) {
                  result[0] = thrown.getCause();
                }
              });
      out.println(
          result[0]
              + "\t"
              + report.fingerprint()
              + "\t"
              + String.join(" ", report.doubts())
              + report.hotThreads().stream()
                  .map(hot -> "hot: " + hot.thread())
                  .collect(Collectors.joining()));
    }
  }
}
