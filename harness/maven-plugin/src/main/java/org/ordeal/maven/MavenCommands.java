package org.ordeal.maven;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.PluginManagement;
import org.apache.maven.project.MavenProject;

/** The commands that advice names: those of the running build, since its user has no other. */
final class MavenCommands {
  static final String PLUGIN = "org.ordeal:ordeal-maven-plugin";

  /** The user's properties that a further command needs too. No secret is among them. */
  private static final List<String> KEPT_PROPERTIES =
      Arrays.asList("system", "policy", "baseline", "only", "store", "brokerJavaHome", "home");

  private static final Pattern REPEAT =
      Pattern.compile("ordeal (?:run --spec|explore --image) ('(?:[^']|'\\\\'')*'|[^\\s']+)$");
  private static final Pattern RUN_GATE =
      Pattern.compile("Preview it with --dry-run, or run it: ordeal gate .*");

  private final String options;
  private final String prefix;
  private final Path pom;

  /**
   * Creates the commands of a build.
   *
   * @param options words that each command has, such as its profiles
   * @param prefix stands before the name of a goal
   * @param pom that with which Maven was started
   */
  MavenCommands(List<String> options, String prefix, Path pom) {
    StringBuilder words = new StringBuilder();
    options.forEach(option -> words.append(' ').append(quoted(option)));
    this.options = words.toString();
    this.prefix = prefix;
    this.pom = pom;
  }

  static MavenCommands of(MavenSession session, String version) {
    List<String> options = new ArrayList<>();
    List<String> profiles = new ArrayList<>(session.getRequest().getActiveProfiles());
    // Maven counts those of settings.xml among them, which need not be repeated.
    profiles.removeIf(profile -> !declaresProfile(session, profile));
    session.getRequest().getInactiveProfiles().forEach(profile -> profiles.add("!" + profile));
    if (!profiles.isEmpty()) {
      profiles.sort(null);
      options.add("-P" + String.join(",", profiles));
    }
    for (String name : KEPT_PROPERTIES) {
      String value = session.getUserProperties().getProperty("ordeal." + name);
      if (value != null) {
        options.add("-Dordeal." + name + "=" + value);
      }
    }
    MavenProject top = session.getTopLevelProject();
    String prefix = knowsPrefix(top) ? "ordeal:" : PLUGIN + ":" + version + ":";
    return new MavenCommands(options, prefix, top.getFile().toPath());
  }

  private static boolean declaresProfile(MavenSession session, String id) {
    return session.getAllProjects().stream()
        .flatMap(module -> module.getOriginalModel().getProfiles().stream())
        .anyMatch(profile -> profile.getId().equals(id));
  }

  /** Maven looks for a plugin's prefix only in the project where it is called. */
  private static boolean knowsPrefix(MavenProject top) {
    PluginManagement managed = top.getPluginManagement();
    return top.getPlugin(PLUGIN) != null
        || (managed != null && managed.getPluginsAsMap().containsKey(PLUGIN));
  }

  /** Returns the command that packages the build, and then runs a goal. */
  String goal(String name) {
    return "mvn" + options + " package " + prefix + name + " -DskipTests";
  }

  /** Returns the command that repeats a result. It works in any folder. */
  String repeat(Path result) {
    return repeat(quoted(result.toString()));
  }

  private String repeat(String quotedResult) {
    return goal("repeat") + " -f " + quoted(pom.toString()) + " -Dordeal.result=" + quotedResult;
  }

  /** Returns a line of Ordeal's output, with Maven's commands in its advice. */
  String translate(String line) {
    Matcher repeat = REPEAT.matcher(line);
    if (repeat.find()) {
      return line.substring(0, repeat.start()) + repeat(repeat.group(1));
    }
    String next =
        "Review and commit it.\nPreview it: " + goal("dry-run") + "\nRun it: mvn" + options;
    return RUN_GATE.matcher(line).replaceFirst(Matcher.quoteReplacement(next + " verify"));
  }

  private static String quoted(String word) {
    return word.matches("[\\w./:=,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
