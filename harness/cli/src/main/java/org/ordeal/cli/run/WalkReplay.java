package org.ordeal.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ordeal.cli.console.Console;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkOutcome;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.suite.draw.BuildClasses;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.search.TrialStory;

/**
 * {@code ordeal explore --image} with the directory of a walk: repeats a walk, and keeps nothing of
 * it.
 */
record WalkReplay(Console console, boolean json) {

  /** Returns the exit code. */
  int run(String system, StoreWalk walk) {
    for (String name : walk.properties().keySet()) {
      if (GivenProperties.decided(name) && !name.equals("flushDiskType")) {
        throw new UsageException("A walk cannot set %s.".formatted(name));
      }
    }
    SystemUnderTest build = Systems.resolve(system, console::log);
    if (!BuildClasses.of(build).canBeWalked()) {
      throw new UsageException(
          "A walk needs the store of Apache RocketMQ 5, which %s does not have.".formatted(system));
    }
    TrialStory.of(new DrawnWalk(walk)).forEach(console::log);
    return console.interruptible(
        "The walk was interrupted.",
        () -> console.testbed().interrupting(() -> print(make(system, build, walk))));
  }

  private WalkOutcome make(String system, SystemUnderTest build, StoreWalk walk)
      throws InterruptedException {
    try {
      Path directory = Files.createTempDirectory("ordeal-walk");
      try {
        WalkOutcome outcome = WalkResult.make(system, build, walk, directory).outcome();
        if (outcome instanceof WalkOutcome.WalkImpossible) {
          Files.readAllLines(directory.resolve(WalkResult.LOG)).forEach(console::log);
        }
        return outcome;
      } finally {
        FileTree.discard(directory);
      }
    } catch (IOException broken) {
      throw new EnvironmentException("The walk broke off: " + broken.getMessage(), broken);
    }
  }

  private ExitCode print(WalkOutcome outcome) {
    console.verdict(outcome.verdict(), outcome.describe());
    if (json) {
      console.result(Documents.text(outcome));
    }
    return ExitCode.of(outcome.verdict());
  }
}
