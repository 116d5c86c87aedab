package org.ordeal.lint.rules;

import java.util.List;
import java.util.Optional;
import org.ordeal.lint.container.BrokerLaunch.Start;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.StorePaths;

/** Containers that undo or change what a broker's file says. */
final class PodRules implements Rule {

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      for (BrokerPods pods : file.pods()) {
        store(file, pods, report);
        variables(file, pods, report);
        unreadFile(file, pods, report);
        identicalPods(file, pods, report);
        command(file, pods, report);
      }
    }
  }

  private static void store(PropertyLines file, BrokerPods pods, Reporter report) {
    if (!pods.loseStore(file)) {
      if (pods.launch().start() != Start.SCRIPT
          && pods.volumes().holding(pods.log(file)).isEmpty()) {
        report.note(
            file.at("storePathRootDir"),
            "may leave the commit log on no volume in %s: it is below ~/store, and %s holds it only if the image has its home there."
                .formatted(pods.name(), pods.volumes().mayBeHome().orElse("a volume")),
            "Set storePathRootDir and storePathCommitLog.");
      }
      return;
    }
    String logKey = StorePaths.logKey(file.properties());
    Optional<String> meant = pods.volumes().meantForStore().filter(_ -> !pods.log(file).isEmpty());
    // A Compose file without any volume is often a developer's, and meant to start empty.
    boolean intended = pods.inCompose() && meant.isEmpty();
    report.add(
        intended ? Severity.NOTE : Severity.WARNING,
        file.at(file.get(logKey) == null ? "storePathRootDir" : logKey),
        "is on no persistent volume in %s: a broker's messages are deleted with its container."
            .formatted(pods.name()),
        meant
            .map(
                path ->
                    "The commit log is in %s, but the volume at %s."
                        .formatted(pods.log(file), path))
            .orElse("Mount one there."));
  }

  private static void variables(PropertyLines file, BrokerPods pods, Reporter report) {
    boolean copied = pods.launch().start() == Start.SCRIPT;
    pods.changes(file)
        .forEach(
            (key, value) ->
                report.add(
                    copied ? Severity.NOTE : Severity.WARNING,
                    file.at(key),
                    (copied
                            ? "is taken to be '%s' in some pods, as their manifest says; RocketMQ itself reads no such variable."
                            : "is '%s' in a variable of some pods, which their mqbroker does not read.")
                        .formatted(value),
                    copied
                        ? "Make sure that the start script copies it into the file."
                        : "Set it in the file."));
  }

  private static void unreadFile(PropertyLines file, BrokerPods pods, Reporter report) {
    boolean other = pods.launch().start() == Start.OTHER_FILE;
    if (!other && (!pods.launch().ignoresFile() || file.entries().isEmpty())) {
      return;
    }
    report.warning(
        file.at("command"),
        other
            ? "of %s names %s, where %s: the broker reads another file, or does not start."
                .formatted(
                    pods.name(),
                    pods.launch().file(),
                    file.entries().isEmpty() ? "nothing is mounted" : "this file is not mounted")
            : "of %s has no -c, so the broker reads no file and has its defaults."
                .formatted(pods.name()),
        "Give -c the path at which its file is mounted.");
  }

  private static void command(PropertyLines file, BrokerPods pods, Reporter report) {
    String problem = pods.launch().problem();
    if (!problem.isEmpty()) {
      report.warning(
          file.at("command"),
          "of %s %s.".formatted(pods.name(), problem),
          "Write 'sh mqbroker -c FILE'.");
    }
  }

  private static void identicalPods(PropertyLines file, BrokerPods pods, Reporter report) {
    String key = file.isTrue("enableDLegerCommitLog") ? "dLegerSelfId" : "brokerName";
    if (pods.launch().start() == Start.DIRECT
        && pods.replicas().orElse(0) > 1
        && file.get(key) != null
        && !file.isTrue("enableControllerMode")) {
      report.warning(
          file.at(key),
          "is the same in all pods of %s, since nothing changes the file: they take each other's place."
              .formatted(pods.name()),
          "Let a start script give each pod its own.");
    }
  }
}
