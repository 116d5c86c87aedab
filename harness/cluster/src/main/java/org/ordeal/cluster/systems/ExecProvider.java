package org.ordeal.cluster.systems;

import static java.util.stream.Collectors.joining;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.UsageException;

/**
 * {@code exec:<command>}: a broker that is any program on this machine. It is started with {@code
 * -c FILE}, one of RocketMQ's property files; see {@link ExecSystem}.
 *
 * <p>Words {@code build=PATH} in front of the command name the files and directories of the build.
 * Without them the build is unknown: a program can start or load any file, and a running process
 * does not show a script that it has read and closed, or a library that it loads later.
 *
 * <p>{@code nameserver=PROGRAM} and {@code controller=PROGRAM} name the programs of those nodes.
 * {@code drop=KEY,KEY} and {@code rename=OLD:NEW} change the keys of the brokers' files.
 */
public final class ExecProvider implements SystemProvider {

  private static final Pattern OPTION = Pattern.compile("([a-z]+)=(.*)");

  /** End of an entry of a class path that stands for the jars of a directory. */
  private static final String ALL_JARS = "/*";

  @Override
  public String usage() {
    return "exec:<command>";
  }

  @Override
  public String description() {
    return "any broker program, started with -c and a property file";
  }

  @Override
  public boolean hasNameServer(String command) {
    return Stream.of(command.strip().split("\\s+"))
        .takeWhile(OPTION.asMatchPredicate())
        .anyMatch(word -> word.startsWith("nameserver="));
  }

  @Override
  public void checkExists(String argument) {
    var _ = resolve(argument, _ -> {});
  }

  @Override
  public SystemUnderTest resolve(String command, Consumer<String> progress) {
    List<String> args = new ArrayList<>(List.of(command.strip().split("\\s+")));
    refuseSecrets(args);
    List<Path> build = new ArrayList<>();
    String typed = args.stream().dropWhile(word -> word.startsWith("build=")).collect(joining(" "));
    Map<NodeKind, List<String>> commands = new EnumMap<>(NodeKind.class);
    Map<String, String> keys = new HashMap<>();
    while (!args.isEmpty() && OPTION.matcher(args.getFirst()).matches()) {
      String[] option = args.removeFirst().split("=", 2);
      String value = option[1];
      switch (option[0]) {
        case "build" -> build.add(Path.of(value));
        case "nameserver" -> commands.put(NodeKind.NAMESERVER, List.of(find(value)));
        case "controller" -> commands.put(NodeKind.CONTROLLER, List.of(find(value)));
        case "drop" -> Stream.of(value.split(",")).forEach(key -> keys.put(key, ""));
        case String name when name.equals("rename") && value.matches("[^:]+:[^:]+") ->
            keys.put(value.split(":", 2)[0], value.split(":", 2)[1]);
        default ->
            throw new UsageException(
                "Before its command, exec: takes build=PATH, nameserver=PROGRAM, controller=PROGRAM, drop=KEY and rename=OLD:NEW, not '%s=%s'."
                    .formatted(option[0], value));
      }
    }
    if (args.isEmpty() || args.getFirst().isEmpty()) {
      throw new UsageException(
          "The system 'exec' needs a command: exec:<command>, such as 'exec:./broker --quiet'.");
    }
    args.set(0, find(args.getFirst()));
    commands.put(NodeKind.BROKER, List.copyOf(args));
    if (build.isEmpty()) {
      progress.accept(
          "The files of this build are not named ('exec:build=DIR %s'): no earlier run is reused, and no gate opens."
              .formatted(typed));
    }
    List<String> words = commands.values().stream().flatMap(List::stream).toList();
    String digest = build.isEmpty() ? Digests.unknown() : digest(build, words, typed);
    return new ExecSystem(scheme() + ":" + command, digest, commands, keys);
  }

  /** The command is the name of the system, so every result has it. */
  private static void refuseSecrets(List<String> words) {
    // Before its command, 'drop' and 'rename' may name a secret property.
    List<String> command =
        Stream.concat(Stream.of("--"), words.stream().dropWhile(OPTION.asMatchPredicate()))
            .toList();
    if (!Secrets.hidden(command).equals(command)) {
      throw new UsageException(
          "The command of exec: seems to contain a password, and every result would show it. Move that argument into a start script, or give it as --property.");
    }
  }

  /** Returns the digest of the named files, of those in the command, and of the command's text. */
  private static String digest(List<Path> build, List<String> command, String typed) {
    try {
      for (Path path : build) {
        if (path.toString().isEmpty()
            || !Files.exists(path)
            || Digests.of(List.of(path)).equals(Digests.of(List.of()))) {
          throw new UsageException("There is no file of the build at '%s'.".formatted(path));
        }
      }
      return Digests.of(Stream.concat(build.stream(), files(command).stream()).toList(), typed);
    } catch (UncheckedIOException e) {
      throw new UsageException(
          "The build %s cannot be read: %s.".formatted(build, e.getCause()), e);
    }
  }

  /** Returns the files that a command names by absolute paths: program, jars and class paths. */
  private static List<Path> files(List<String> command) {
    List<Path> files = new ArrayList<>();
    for (String word : command) {
      for (String part : word.split("[=:]")) {
        boolean all = part.endsWith(ALL_JARS);
        Path path = Path.of(all ? part.substring(0, part.length() - ALL_JARS.length()) : part);
        if (path.isAbsolute() && (all ? Files.isDirectory(path) : Files.isRegularFile(path))) {
          files.add(path);
        }
      }
    }
    return files;
  }

  private static String find(String program) {
    Optional<Path> onPath = program.contains("/") ? Optional.empty() : Machine.program(program);
    if (onPath.isPresent()) {
      return onPath.get().toAbsolutePath().toString();
    }
    Path file = Path.of(program).toAbsolutePath().normalize();
    if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
      throw new UsageException("There is no program %s that can be executed.".formatted(file));
    }
    return file.toString();
  }
}
