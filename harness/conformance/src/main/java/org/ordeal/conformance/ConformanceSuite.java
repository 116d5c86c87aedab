package org.ordeal.conformance;

import static java.util.Collections.disjoint;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.conformance.CaseFiles.Area;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;

/**
 * The cases and the recorded answers of Apache RocketMQ. Immutable; safe for use by several
 * threads.
 */
public record ConformanceSuite(List<Area> areas, int seed) {

  /** Cases that run at once: most of them wait. */
  private static final int AT_ONCE = 40;

  /** Areas with their own cluster that run at once, if each has a processor. */
  private static final int MAX_AREAS_AT_ONCE = 4;

  /** Cases that last so long begin first. */
  private static final int LONG_MILLIS = 15_000;

  private static final int PASS_LETTERS = 6;

  /** Timeout of every wait: only a broken system reaches it. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Timeout for cases that are run again, so that a silent case costs less than 3 minutes. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  /** Returns the suite with other generated sequences; the default seed is 0. */
  public ConformanceSuite withSeed(int other) {
    return new ConformanceSuite(areas, other);
  }

  /** Returns the names of all areas, in order of importance. */
  public static List<String> areaNames() {
    return CaseFiles.list(CaseFiles.document("areas.yaml").get("areas"), String::valueOf);
  }

  /**
   * Reads the cases of some areas.
   *
   * @param names the areas; empty for all
   * @throws UsageException where there is no such area
   */
  public static ConformanceSuite of(List<String> names) {
    List<String> known = areaNames();
    names.forEach(name -> UsageException.named("area", name, known, String::valueOf));
    return new ConformanceSuite(
        (names.isEmpty() ? known : names).stream().map(CaseFiles::area).toList(), 0);
  }

  /**
   * Reads single cases.
   *
   * @param ids area and name of each, such as {@code sending/first}
   * @throws UsageException where there is no such case
   */
  public static ConformanceSuite ofCases(List<String> ids) {
    ConformanceSuite suite =
        of(ids.stream().map(id -> id.replaceFirst("/.*", "")).distinct().toList());
    ids.forEach(id -> UsageException.named("case", id, suite.cases(), ConformanceCase::id));
    return suite.only(each -> ids.contains(each.id()));
  }

  /** Returns the suite without the cases that have one of these names as their area or id. */
  public ConformanceSuite without(List<String> names) {
    return only(each -> !names.contains(each.area()) && !names.contains(each.id()));
  }

  private ConformanceSuite only(Predicate<ConformanceCase> wanted) {
    return new ConformanceSuite(areas.stream().map(area -> area.only(wanted)).toList(), seed);
  }

  /**
   * Returns the cases that a system answers itself if Ordeal starts it: without those about the
   * NameServer where it gets Ordeal's. Cases that ask what a broker has registered stay.
   */
  public ConformanceSuite answeredBy(String system) {
    return Systems.hasNameServer(system) ? this : only(each -> !each.testsNameServer());
  }

  /**
   * Returns the cases that can be run against a system. Files are made to expire only in a store
   * that Ordeal knows.
   *
   * @param started whether Ordeal starts the broker; another is never restarted or reconfigured
   */
  public ConformanceSuite possibleFor(String system, boolean started) {
    boolean knownStore = started && !Systems.traits(system).storeChoices().isEmpty();
    return new ConformanceSuite(
        areas.stream()
            .filter(area -> area.expires() ? knownStore : started || area.restarts().isEmpty())
            .filter(
                area ->
                    area.cases().stream().noneMatch(ConformanceCase::generated)
                        || isModelled(system))
            .toList(),
        seed);
  }

  /**
   * Returns whether the model of sequences is meant for a system. Older releases have known bugs.
   */
  public static boolean isModelled(String system) {
    return !Systems.traits(system).release().matches("(4|5\\.[0-4])\\..*");
  }

  /** Returns why faults of disks that these cases would have are left out; empty if none are. */
  public Optional<String> whyNoDisks(String system, Map<String, String> properties) {
    boolean wanted =
        isReference(system)
            && areas.stream()
                .flatMap(area -> area.restarts().stream())
                .anyMatch(Restart::usesDisks);
    return wanted ? Targets.whyNoDisks(properties) : Optional.empty();
  }

  private static boolean isReference(String system) {
    return Systems.traits(system).lineage() == Lineage.REFERENCE;
  }

  /** Returns all cases, in order. */
  public List<ConformanceCase> cases() {
    return areas.stream().flatMap(area -> area.cases().stream()).toList();
  }

  /**
   * Returns a report in which a case is different if it is only like another release than the one
   * that the system is held to: its own if that is recorded, else that of its baseline, else, for a
   * broker without a release, the one that most of its answers are like.
   *
   * @param system its name; empty if it is not known
   * @param baseline the results of an earlier build; may be empty
   */
  public ConformanceReport heldToOneRelease(
      ConformanceReport report, String system, List<Case> baseline) {
    return AnswerComparison.of(areas, system, List.of()).hold(report, baseline);
  }

  /**
   * Runs all cases, which must be {@link #possibleFor} the broker, and compares the answers with
   * Apache's. A case that differs is run again, see {@link CaseRetries}.
   *
   * @param progress takes each result as soon as it is known, from one thread at a time; for a case
   *     that is run again, first a provisional one
   */
  public void run(Target target, Consumer<Case> progress) throws InterruptedException {
    retries(target, progress).run(cases(), decided -> progress.accept(decided.result()));
  }

  CaseRetries retries(Target target, Consumer<Case> provisional) {
    return new CaseRetries(
        AnswerComparison.of(areas, target.system(), target.switches()),
        provisional,
        (some, again, transcripts) ->
            transcripts(target, some, again ? RETRY_TIMEOUT : TIMEOUT, transcripts));
  }

  /** Returns the generated pages of the specification, as Markdown by their relative path. */
  public static Map<String, String> pages() {
    return AreaPages.of(areaNames().stream().map(CaseFiles::area).toList());
  }

  /**
   * Runs some cases once.
   *
   * @param timeout limit on every wait
   * @param progress takes what came back, as the cases end
   */
  private void transcripts(
      Target target, List<ConformanceCase> cases, Duration timeout, Consumer<Transcript> progress)
      throws InterruptedException {
    String pass =
        Integer.toString(
                RandomGenerator.getDefault().nextInt(1 << 30, Integer.MAX_VALUE),
                Character.MAX_RADIX)
            .substring(0, PASS_LETTERS);
    List<Area> apart =
        areas.stream()
            .filter(area -> !area.restarts().isEmpty() && !disjoint(area.cases(), cases))
            // The largest area takes longest, so it begins first.
            .sorted(Comparator.comparingInt(area -> -area.cases().size()))
            .toList();
    List<ConformanceCase> shared = new ArrayList<>(cases);
    apart.forEach(area -> shared.removeAll(area.cases()));
    shared.sort(Comparator.comparing(each -> each.repeatMillis() < LONG_MILLIS));
    // An area of the reference broker has several clusters already.
    int areasAtOnce =
        apart.isEmpty() || isReference(target.system())
            ? 1
            : Runtime.getRuntime().availableProcessors();
    try (AdminTool tool = new AdminTool(target);
        ExecutorService clusters =
            Executors.newFixedThreadPool(Math.min(areasAtOnce, MAX_AREAS_AT_ONCE));
        ExecutorService threads =
            Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      AreaCluster.Runner runner =
          (each, brokers) -> {
            PassNames names = new PassNames(brokers.target(), pass, cases.indexOf(each));
            names.set("seed", Long.toString(seed * 100L));
            try (CaseRun run = new CaseRun(each, brokers, names, tool, timeout)) {
              return run.run();
            }
          };
      BlockingQueue<Future<List<Transcript>>> ended = new LinkedBlockingQueue<>();
      var running = new ExecutorCompletionService<>(threads, ended);
      var runningApart = new ExecutorCompletionService<>(clusters, ended);
      shared.forEach(each -> running.submit(() -> List.of(runner.run(each, () -> target))));
      // Further clusters start when only the cases that wait for long are left.
      long quick = shared.stream().filter(each -> each.repeatMillis() < LONG_MILLIS).count();
      try {
        for (int done = 0; done < shared.size() + apart.size(); done++) {
          if (done == quick) {
            apart.forEach(
                one -> runningApart.submit(() -> runApart(target, one, cases, runner, threads)));
          }
          ended.take().get().forEach(progress);
        }
      } finally {
        clusters.shutdownNow();
        threads.shutdownNow(); // after a failure, the others need not go on
      }
    } catch (ExecutionException e) {
      Throwable cause =
          e.getCause() instanceof ExecutionException way ? way.getCause() : e.getCause();
      throw cause instanceof EnvironmentException known
          ? known
          : new IllegalStateException("A case cannot be run: " + cause, e);
    }
  }

  /** Runs cases in a new cluster for each way to restart, and keeps the first that differs. */
  private List<Transcript> runApart(
      Target target,
      Area area,
      List<ConformanceCase> wanted,
      AreaCluster.Runner runner,
      ExecutorService threads)
      throws InterruptedException, ExecutionException {
    List<ConformanceCase> cases = area.only(wanted::contains).cases();
    RunningCluster model =
        Objects.requireNonNull(target.cluster(), "a broker that Ordeal has started");
    List<Callable<List<Transcript>>> ways = new ArrayList<>();
    for (Restart restart : isReference(target.system()) ? area.restarts() : List.of(Restart.STOP)) {
      ways.add(
          () -> {
            try (RunningCluster cluster = Targets.launchLike(model, area, restart)) {
              return new AreaCluster(cluster, restart).run(cases, runner);
            } catch (ClusterException unserved) {
              PassNames none = new PassNames(target, "", 0);
              String problem = String.valueOf(unserved.getMessage());
              return cases.stream()
                  .map(each -> new Transcript(each, none, List.of(), problem, 0, Restart.STOP))
                  .toList();
            }
          });
    }
    AnswerComparison judge = AnswerComparison.of(List.of(area), target.system(), target.switches());
    Map<String, Transcript> kept = new LinkedHashMap<>();
    for (Future<List<Transcript>> way : threads.invokeAll(ways)) {
      for (Transcript each : way.get()) {
        kept.merge(
            each.conformanceCase().id(),
            each,
            (first, next) ->
                judge.judge(first).passed() && !judge.judge(next).passed() ? next : first);
      }
    }
    return List.copyOf(kept.values());
  }

  /**
   * Records the answers of a version of Apache RocketMQ, or of the reference broker for chosen
   * differences.
   *
   * @param version such as {@code 5.5.0}, or {@code reference}
   * @param passes how often each case is run, at least 2 to see what varies
   * @param directory of the recorded answers in the sources
   * @param progress takes a line for whoever waits
   * @return a sentence for each case that could not be recorded
   * @throws IOException where the answers cannot be written
   */
  public List<String> record(
      Target target, String version, int passes, Path directory, Consumer<String> progress)
      throws IOException, InterruptedException {
    String name = target.switches().isEmpty() ? version : String.join(" ", target.switches());
    RecordedPasses recording = new RecordedPasses(areas, name, directory);
    for (int pass = 1; pass <= passes; pass++) {
      List<Transcript> all = new ArrayList<>();
      transcripts(target, cases(), TIMEOUT, all::add);
      // An answer that is missing only beside other cases must not be recorded as one that varies.
      for (Transcript first : List.copyOf(all)) {
        if (first.entries().stream().anyMatch(step -> step.timing() == Transcript.Timing.NEVER)) {
          all.remove(first);
          transcripts(target, List.of(first.conformanceCase()), TIMEOUT, all::add);
        }
      }
      all.forEach(recording::add);
      progress.accept("pass %d of %d of %s is recorded".formatted(pass, passes, version));
    }
    return recording.write(directory, passes);
  }
}
