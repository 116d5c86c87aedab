package org.ordeal.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.jspecify.annotations.Nullable;

/** The options of the running Maven that decide how Ordeal downloads a release of RocketMQ. */
final class CallingBuild {
  private CallingBuild() {}

  /** Returns the options in Maven's spelling, one word on each line. */
  static String arguments(MavenSession session) {
    MavenExecutionRequest request = session.getRequest();
    List<String> words = new ArrayList<>();
    addFile(words, "-s", request.getUserSettingsFile());
    addFile(words, "-gs", request.getGlobalSettingsFile());
    if (request.isOffline()) {
      words.add("-o");
    }
    request.getActiveProfiles().forEach(profile -> words.add("-P" + profile));
    request.getInactiveProfiles().forEach(profile -> words.add("-P!" + profile));
    words.addAll(tls());
    // Settings may use them, for a password or for the activation of a profile.
    session.getUserProperties().forEach((name, value) -> words.add("-D" + name + "=" + value));
    words.add(
        "-Dmaven.repo.local="
            + session.getRepositorySession().getLocalRepository().getBasePath().toAbsolutePath());
    words.removeIf(word -> word.contains("\n"));
    return String.join("\n", words) + "\n";
  }

  /** Returns the certificates of Maven's JVM: a company's mirror is often trusted only there. */
  private static List<String> tls() {
    List<String> words = new ArrayList<>();
    File standard = new File(System.getProperty("java.home"), "lib/security/cacerts");
    if (standard.isFile()) {
      words.add("-Djavax.net.ssl.trustStore=" + standard);
    }
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("javax.net.ssl."))
        .forEach(name -> words.add("-D" + name + "=" + System.getProperty(name)));
    return words;
  }

  private static void addFile(List<String> words, String option, @Nullable File file) {
    if (file != null && file.isFile()) {
      words.add(option);
      words.add(file.getAbsolutePath());
    }
  }
}
