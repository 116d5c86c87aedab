package org.ordeal.explore.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.CoverageRecorder;
import org.ordeal.model.store.Documents;

/** The command of a JVM of the harness that loads a broker's classes. */
final class HelperCommand {
  private static final String SILENT = "<configuration><root level=\"OFF\"/></configuration>";

  private HelperCommand() {}

  /**
   * Writes the files of the JVM, and returns its command.
   *
   * @param setup the document whose file is the program's argument
   * @param flags of the broker's JVM
   * @param directory for its files; the JVM's temporary files go to {@code tmp} in it
   * @param log takes its standard error; an instrumented build records its coverage beside it
   */
  static ProcessBuilder of(
      Class<?> program, Object setup, List<String> flags, Path directory, Path log)
      throws IOException {
    Path file = Files.createDirectories(directory).resolve("setup.json");
    Documents.write(file, setup);
    Path logging = Files.writeString(directory.resolve("logback.xml"), SILENT);
    List<String> command = new ArrayList<>();
    command.add(Machine.java());
    flags.stream().filter(flag -> !flag.startsWith("-javaagent")).forEach(command::add);
    command.addAll(List.of("-Xmx300m", "-Xmn100m", "-XX:TieredStopAtLevel=1"));
    command.add("-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")));
    command.addAll(List.of("-XX:+ErrorFileToStderr", "-XX:+DisplayVMOutputToStderr"));
    command.add("-Drmq.logback.configurationFile=" + logging);
    command.add("-Dlogback.configurationFile=" + logging);
    command.add("-Dordeal.log.level=OFF");
    command.add("-D%s=%s".formatted(CoverageRecorder.DIRECTORY, log.toAbsolutePath().getParent()));
    command.add("-cp");
    command.add(Machine.classPath(NodeProgram.ownClassPath()));
    command.addAll(List.of(program.getName(), file.toString()));
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
  }
}
