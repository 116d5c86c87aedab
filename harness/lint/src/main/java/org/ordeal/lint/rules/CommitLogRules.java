package org.ordeal.lint.rules;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.Release;
import org.ordeal.lint.rules.Finding.Severity;
import org.ordeal.model.configuration.KnownKeys.Kind;

/** A commit log that an old release does not move with the rest of the store. */
public final class CommitLogRules implements Rule {

  private final Release release;

  public CommitLogRules(Release release) {
    this.release = release;
  }

  @Override
  public void check(List<PropertyLines> files, Consumer<Finding> report) {
    for (PropertyLines file : files) {
      String root = file.value("storePathRootDir", "").strip();
      if (file.kind() != Kind.BROKER
          || root.isEmpty()
          || file.get("storePathCommitLog") != null
          || file.isTrue("enableDLegerCommitLog") // its log is below the root in every release
          || root.matches("(/root|/home/[^/]+)/store/?")) {
        continue;
      }
      Stream.concat(
              Stream.of(release.version()),
              file.pods().stream()
                  .filter(pods -> !root.equals(pods.launch().home() + "/store"))
                  .map(pods -> pods.launch().image().version()))
          .filter(Release::keepsLogAtHome)
          .findFirst()
          .map(
              version ->
                  SharedMachineRules.finding(
                      Severity.WARNING,
                      file,
                      "storePathRootDir",
                      "does not move the commit log in RocketMQ %s: it stays in ~/store/commitlog."
                          .formatted(version),
                      "Set storePathCommitLog too."))
          .ifPresent(report);
    }
  }
}
