package org.ordeal.cli.kubernetes;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.cli.console.Console;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.CarriedSystem;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.history.text.Plurals;
import org.ordeal.kubernetes.job.JobPlan;
import org.ordeal.kubernetes.job.JobRun;
import org.ordeal.kubernetes.job.JobRun.Uploads;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.kubernetes.job.PodTemplate;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;
import picocli.CommandLine.Option;

/** The options that spread a campaign over pods, each of which runs whole clusters. */
public final class ShardOptions extends JobOptions {

  private static final int MAX_SHARDS = 1_000;
  private static final Set<String> OWN = Set.of("--kubernetes", "--shards", "--json", "--summary");

  @Option(
      names = "--shards",
      paramLabel = "N",
      description = "With --kubernetes: pods that share the work. Default: ${DEFAULT-VALUE}.")
  private int shards = 1;

  /**
   * A command's work.
   *
   * @param systems are sent to the pods
   * @param faultDisks whether it has disk faults
   * @param folder gets a folder for each shard
   * @param resumes whether a shard goes on from the results that it has
   * @param arguments of each shard, in place of the user's options of the same names; see {@link
   *     org.ordeal.kubernetes.job.PodMain} for placeholders
   */
  public record PodWork(
      List<String> systems,
      boolean faultDisks,
      Path folder,
      boolean resumes,
      List<String> arguments) {}

  /** The folder of a shard's results, and the exit code of its command. */
  public record ShardResult(Path folder, ExitCode exitCode) {}

  /** Returns the argument that gives each pod its share. */
  public String share() {
    return "--shard={shard}/" + shards;
  }

  /**
   * Runs a campaign, or prints its manifests.
   *
   * @param conclusion puts the shards together, also after Ctrl-C
   * @return the exit code
   */
  public int run(
      Console console, PodWork campaign, Function<List<ShardResult>, ExitCode> conclusion) {
    refuse("cannot be combined with --kubernetes", "--shard", "--record", "--image", "--runtime");
    if (shards < 1 || shards > MAX_SHARDS) {
      throw new UsageException("--shards takes 1 to %d, not %d.".formatted(MAX_SHARDS, shards));
    }
    Map<String, Path> files = new HashMap<>();
    Stream<String> replaced = campaign.arguments().stream().map(word -> word.split("=", -1)[0]);
    List<String> arguments =
        arguments(Stream.concat(OWN.stream(), replaced).collect(toSet()), files);
    arguments.addAll(campaign.arguments());
    JobPlan.Needs needs = new JobPlan.Needs("2", "3Gi", campaign.faultDisks());
    PodTemplate template = template();
    JobPlan job = new JobPlan(image(template), arguments, shards, needs, List.of(), template);
    IntFunction<Path> folder = shard -> campaign.folder().resolve(shard + "-of-" + shards);
    try (Namespace where = open()) {
      if (print) {
        console.result(job.print(where).stripTrailing());
        return ExitCode.PASS.number();
      }
      Path scratch = Files.createTempDirectory("ordeal-systems");
      try {
        campaign.systems().forEach(system -> carry(system, console, scratch, files));
        JobRun run =
            new JobRun(
                where,
                job,
                new Uploads(files, Map.of(), folder, campaign.resumes()),
                terminal(console, false));
        console.log(
            "%s in %s%s"
                .formatted(
                    Plurals.counted(shards, "shard"),
                    where.describe(),
                    campaign.faultDisks() ? "; privileged, for disk faults" : ""));
        return where.translated(
            () -> {
              run.check();
              return console.interruptible(
                  "The campaign was interrupted.",
                  () -> {
                    List<ExitCode> codes = run.run();
                    return conclusion.apply(
                        IntStream.range(0, shards)
                            .mapToObj(i -> new ShardResult(folder.apply(i + 1), codes.get(i)))
                            .toList());
                  });
            });
      } finally {
        FileTree.discard(scratch);
      }
    } catch (IOException noScratch) {
      throw new UncheckedIOException(noScratch);
    }
  }

  private static void carry(String name, Console console, Path scratch, Map<String, Path> files) {
    SystemUnderTest system = Systems.resolve(name, console::log);
    Map<String, Path> copy = CarriedSystem.files(system, scratch);
    if (copy.isEmpty() && !name.equals(new ReferenceProvider().scheme())) { // which is in the image
      throw new UsageException(
          "The system %s cannot be sent to a pod: use reference, rocketmq:, dist: or image:."
              .formatted(name));
    }
    copy.forEach((file, path) -> files.put("system/" + file, path));
  }

  /**
   * Returns the exit code of merged results. Those in the folder of a shard whose command did not
   * reach a verdict may be of an earlier build, and must not pass.
   */
  public static ExitCode merged(List<ShardResult> shards, ExitCode results, boolean interrupted) {
    // A shard that is done is inconclusive if it has only a part of a cell.
    Stream<ExitCode> failures =
        shards.stream()
            .map(ShardResult::exitCode)
            .filter(code -> interrupted || code != ExitCode.INCONCLUSIVE);
    return worst(Stream.concat(failures, Stream.of(results)));
  }

  /**
   * Returns the gravest of some exit codes: a violated guarantee, else an error, else an
   * inconclusive reason.
   */
  public static ExitCode worst(Stream<ExitCode> codes) {
    List<ExitCode> all = codes.sorted().toList();
    return all.contains(ExitCode.VIOLATED) ? ExitCode.VIOLATED : all.getLast();
  }
}
