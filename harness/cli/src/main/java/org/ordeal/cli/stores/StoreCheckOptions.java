package org.ordeal.cli.stores;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.options.ReleaseOption;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.RepairPlan;
import org.ordeal.stores.StoreCheck;
import org.ordeal.stores.StoreRepair;
import org.ordeal.stores.StoreReport;
import org.ordeal.stores.StoreSource;
import org.ordeal.stores.StoreTrial;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code ordeal check} for stores, and their check. */
public final class StoreCheckOptions {

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      description =
          "The release of the stores, such as rocketmq:5.1.4. It starts on an overlay of each store, and of a repair. Without it, no store passes.")
  private String system = "";

  @Option(
      names = "--write-repair",
      paramLabel = "DIR",
      description =
          "Write the repaired files of the stores, and a script that installs them, into a new folder.")
  private @Nullable Path repairFolder;

  /** Returns whether the command is about stores. */
  public boolean appliesTo(List<Path> inputs) {
    return !system.isEmpty()
        || repairFolder != null
        || inputs.stream()
            .anyMatch(one -> StoreCheck.isStore(one) || StoreArguments.isPropertyFile(one));
  }

  /** Checks the stores of one group, and prints their reports and a repair. */
  public Verdict check(List<Path> inputs, boolean json, PrintWriter out, PrintWriter err)
      throws IOException {
    String version = ReleaseOption.version(system);
    List<StoreSource> sources = StoreArguments.sources(inputs, version);
    requireNewFolder(sources);
    Supplier<List<Path>> release = () -> new RocketmqProvider().serverJars(version, err::println);
    StoreTrial trial =
        new StoreTrial(version.isEmpty() ? null : release, InstantSource.system(), err::println);
    StoreCheck check = StoreCheck.of(sources, trial, err::println);
    List<Verdict> all = check.reports().stream().map(StoreReport::verdict).toList();
    if (!json) {
      check.reports().forEach(report -> report.lines().forEach(out::println));
      out.flush();
    }
    List<String> advice = new ArrayList<>();
    RepairPlan plan = all.contains(Verdict.FAIL) ? repair(check, trial, advice, err) : null;
    if (json) {
      for (StoreReport report : check.reports()) {
        ObjectNode tree = (ObjectNode) Documents.tree(report);
        out.println(plan == null ? tree : tree.set("repair", Documents.tree(plan)));
      }
    } else if (plan != null) {
      Stream.concat(plan.lines().stream(), advice.stream()).forEach(out::println);
    }
    out.flush();
    return Verdict.of(all.contains(Verdict.FAIL), all.contains(Verdict.UNKNOWN));
  }

  /** Returns the plan, and adds how to apply it. A failure here leaves the verdict as it is. */
  private RepairPlan repair(
      StoreCheck check, StoreTrial trial, List<String> advice, PrintWriter err)
      throws InterruptedIOException {
    try (StoreRepair repair = new StoreRepair(check, trial, err::println)) {
      RepairPlan plan = repair.plan();
      if (repair.hasFiles() && repairFolder == null) {
        advice.add("  --write-repair DIR writes the new files, and a script for these steps.");
      } else if (repair.hasFiles() && repairFolder != null) {
        Path script = repair.export(Files.createDirectories(repairFolder));
        advice.add("  Stop the brokers, and run: sh " + ShellWords.quoted(script.toString()));
      } else if (repairFolder != null) {
        advice.add("  Nothing was written to %s.".formatted(repairFolder));
      }
      return plan;
    } catch (InterruptedIOException interrupted) {
      throw interrupted;
    } catch (IOException failed) {
      if (repairFolder != null) {
        FileTree.discard(repairFolder); // It is new, and the next call needs it to be absent.
      }
      return RepairPlan.none("its files could not be written or read: %s.".formatted(failed));
    }
  }

  private void requireNewFolder(List<StoreSource> sources) throws IOException {
    if (repairFolder == null) {
      return;
    }
    if (Files.exists(repairFolder)) {
      throw new UsageException(
          "--write-repair needs a new folder, and %s exists.".formatted(repairFolder));
    }
    Path target = repairFolder.toFile().getCanonicalFile().toPath();
    for (StoreSource source : sources) {
      for (Path part : Stream.concat(Stream.of(source.root()), source.log().stream()).toList()) {
        if (target.startsWith(part.toFile().getCanonicalFile().toPath())) {
          throw new UsageException(
              "--write-repair needs a folder outside of the store %s.".formatted(source.name()));
        }
      }
    }
  }
}
