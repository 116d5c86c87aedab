package org.ordeal.lint.container;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The way in which a container starts its broker. Immutable.
 *
 * @param file absolute path that {@code -c} names; empty where it is not known
 * @param nameServers what {@code -n} names; empty where there is no such option
 * @param home the directory below which the broker has its default store; empty where not known
 * @param problem what is wrong with the command, as the rest of a sentence; empty if nothing is
 *     known
 * @param isGuess whether the checked file was matched by its name alone
 */
public record BrokerLaunch(
    Start start,
    ImageName image,
    String file,
    String nameServers,
    String home,
    String problem,
    boolean isGuess) {

  /** Ways in which a container starts its broker. */
  public enum Start {
    /** By a script or the image's entry point, which may change the file first. */
    SCRIPT,
    /** By {@code mqbroker -c FILE} alone. */
    DIRECT,
    /** By {@code mqbroker -c FILE}, with a path at which the checked file is not mounted. */
    OTHER_FILE,
    /** By {@code mqbroker} without a file. */
    DEFAULTS
  }

  private static final String SHELL = "(.*/)?(ba)?sh";
  private static final Pattern FILE = Pattern.compile(" (?:-c ?|--configFile[ =])(\\S+)");
  private static final Pattern NAME_SERVERS = Pattern.compile(" (?:-n ?|--namesrvAddr[ =])(\\S+)");
  private static final Pattern HOME = Pattern.compile("-Duser\\.home=(\\S+)");

  /** The variables that {@code runbroker.sh} hands to Java; the later one wins. */
  private static final List<String> JAVA_OPTIONS = List.of("JAVA_OPT", "JAVA_OPT_EXT");

  /**
   * Reads the command of a container.
   *
   * @param hasSettings whether it has variables named like keys, which only a script would read
   */
  public static BrokerLaunch of(Container container, boolean hasSettings) {
    boolean apaches = container.image().isApaches();
    if (apaches
        && container.command().findAny().isEmpty()
        && !container.hasMoreVariables()
        && !container.environment().containsKey("NODE_ROLE")) {
      String missing = "is missing, and Apache's image starts no broker by itself";
      return new BrokerLaunch(Start.SCRIPT, container.image(), "", "", "", missing, false);
    }
    // Arguments without an entry point go to that of the image, which may be a script.
    if (container.entryPoint().isEmpty() && !apaches && hasSettings) {
      return byScript(container.image());
    }
    List<String> args = unwrapped(container.command().toList());
    boolean byShell = args.size() > 1 && args.getFirst().matches(SHELL);
    int program = byShell ? 1 : 0;
    if (args.isEmpty()
        || !args.get(program).matches(apaches ? "(.*/)?mqbroker|broker" : "(.*/)?mqbroker")) {
      return byScript(container.image());
    }
    // mqbroker splits its arguments again.
    String options = " " + String.join(" ", args.subList(program + 1, args.size()));
    String rest = NAME_SERVERS.matcher(options).replaceAll("");
    String file = last(FILE, rest);
    // The image's entry point may interpret this word as a command, and add a file.
    if (file.isEmpty()
        && !apaches
        && container.entryPoint().isEmpty()
        && container.arguments().getFirst().equals("mqbroker")) {
      return byScript(container.image());
    }
    boolean mayBeOnPath =
        !apaches || container.hasMoreVariables() || container.environment().containsKey("PATH");
    return new BrokerLaunch(
        file.isEmpty() && !rest.contains("$") ? Start.DEFAULTS : Start.DIRECT,
        container.image(),
        absolute(file, container),
        last(NAME_SERVERS, options),
        home(container),
        mayBeOnPath || !args.getFirst().equals("mqbroker")
            ? BrokerCommand.problem(container.image(), options)
            : "looks for mqbroker on the PATH, where Apache's image does not have it",
        false);
  }

  /** Returns the first command that {@code sh -c} runs: a broker does not return. */
  private static List<String> unwrapped(List<String> command) {
    List<String> args =
        command.size() > 2 && command.get(0).matches(SHELL) && command.get(1).equals("-c")
            ? CommandArgs.ofFirstStatement(command.get(2))
            : command;
    return args.stream().dropWhile("exec"::equals).toList();
  }

  public static BrokerLaunch byScript(ImageName image) {
    return new BrokerLaunch(Start.SCRIPT, image, "", "", "", "", false);
  }

  /** Returns this launch for a file that matches the broker's file by name only. */
  public BrokerLaunch guessed() {
    return new BrokerLaunch(start, image, file, nameServers, home, problem, true);
  }

  /**
   * Returns this launch with the only mounted file that fits a relative path behind {@code -c},
   * where the working directory is not known.
   */
  public BrokerLaunch among(Container container, List<FileMount> mounts) {
    String options = " " + String.join(" ", unwrapped(container.command().toList()));
    String relative = FileMount.normalize(last(FILE, options));
    if (start != Start.DIRECT || !file.isEmpty() || PropertyValues.isPlaceholder(relative)) {
      return this;
    }
    List<String> fitting =
        mounts.stream().flatMap(mount -> mount.filesEndingWith(relative)).distinct().toList();
    return fitting.size() == 1
        ? new BrokerLaunch(start, image, fitting.getFirst(), nameServers, home, problem, true)
        : this;
  }

  /** Returns this launch for a file that the broker does not read. */
  public BrokerLaunch ofOtherFile() {
    return new BrokerLaunch(Start.OTHER_FILE, image, file, nameServers, home, problem, false);
  }

  /** Returns whether the broker ignores the checked file. */
  public boolean ignoresFile() {
    return start == Start.DEFAULTS || start == Start.OTHER_FILE;
  }

  private static String last(Pattern option, String text) {
    return option.matcher(text).results().map(found -> found.group(1)).reduce("", (_, b) -> b);
  }

  private static String absolute(String file, Container container) {
    String directory =
        container.workingDirectory().isEmpty()
            ? container.image().workingDirectory()
            : container.workingDirectory();
    if (file.isEmpty() || (!file.startsWith("/") && !directory.startsWith("/"))) {
      return "";
    }
    String path = file.startsWith("/") ? file : directory + "/" + file;
    return PropertyValues.isPlaceholder(path) ? "" : FileMount.normalize(path);
  }

  private static String home(Container container) {
    String options =
        JAVA_OPTIONS.stream()
            .map(name -> container.environment().getOrDefault(name, ""))
            .collect(joining(" "))
            .replaceAll("[\"']", "");
    String named = last(HOME, options);
    if (container.hasMoreVariables() || PropertyValues.isPlaceholder(options)) {
      return "";
    }
    return named.isEmpty() ? container.image().homeOf(container.user()) : named;
  }
}
