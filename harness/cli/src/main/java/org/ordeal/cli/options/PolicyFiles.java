package org.ordeal.cli.options;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.policy.PlanContext.LikeCluster;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Reads the key {@code like} of a policy exactly as the commands read {@code --like}. */
public final class PolicyFiles {
  @Mixin private LikeOption like = new LikeOption();
  @Mixin private SystemOptions tested = new SystemOptions();
  @Mixin private SizeOptions size = new SizeOptions();

  private PolicyFiles() {}

  /**
   * Returns the cluster of a user's files.
   *
   * @param system null for the release that the files name
   * @throws org.ordeal.model.failure.UsageException if the files describe no cluster
   */
  public static LikeCluster read(List<Path> files, @Nullable String system) {
    return new PolicyFiles().cluster(files, system);
  }

  private LikeCluster cluster(List<Path> files, @Nullable String system) {
    new CommandLine(this)
        .parseArgs(system == null ? new String[0] : new String[] {"--system=" + system});
    like.files = files;
    Servers servers = like.adopt(tested, size, "durability");
    // The files are tested as RocketMQ reads them, which may not be what their author meant.
    List<String> caveats = new ArrayList<>();
    LikeOption.lint(files, Systems.traits(tested.system).release())
        .filter(issue -> issue.severity() != Severity.NOTE && issue.line() > 0)
        .forEach(issue -> caveats.add("what this line was meant to do: " + issue.text()));
    caveats.addAll(like.caveats(tested.system));
    return new LikeCluster(servers, like.adoptOne(tested).properties(), caveats);
  }
}
