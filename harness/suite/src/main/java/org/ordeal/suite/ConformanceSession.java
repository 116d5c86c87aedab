package org.ordeal.suite;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ServerDirectory;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.conformance.Target;
import org.ordeal.conformance.Targets;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.PrivateDirectory;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;

/**
 * Conformance cases on one broker, for the command, the gate and the known bugs. Immutable.
 *
 * @param system its name; may be empty for a running broker
 * @param properties of the broker that is started
 * @param running finds a broker that somebody else has started; null to start the system
 * @param log takes the steps of that start
 */
public record ConformanceSession(
    Testbed testbed,
    String system,
    Map<String, String> properties,
    @Nullable Supplier<Target> running,
    Consumer<String> log) {

  /** An action on a broker. */
  public interface TargetAction<T> {
    T with(Target target) throws InterruptedException;
  }

  /** Returns {@link #build(String, Map)} for a system that is started; otherwise nothing. */
  public String build() {
    return running == null ? build(Systems.resolve(system, log).digest(), properties) : "";
  }

  /** Returns the digest of a system, followed by a digest of its properties if it has any. */
  public static String build(String digest, Map<String, String> properties) {
    return properties.isEmpty()
        ? digest
        : digest + "+" + Documents.digest(new TreeMap<>(Secrets.hidden(properties)));
  }

  /** Returns the cases of a suite that this broker can be given. */
  public ConformanceSuite possible(ConformanceSuite wanted) {
    return wanted.possibleFor(system, running == null);
  }

  /**
   * Returns the message about the areas of a suite that this broker cannot be given; empty if there
   * are none.
   */
  public Optional<String> impossibleAreas(ConformanceSuite wanted) {
    Set<String> left = new TreeSet<>();
    wanted.cases().forEach(each -> left.add(each.area()));
    possible(wanted).cases().forEach(each -> left.remove(each.area()));
    if (left.isEmpty()) {
      return Optional.empty();
    }
    String why =
        running != null
            ? "has not started this broker"
            : ConformanceSuite.isModelled(system)
                ? "does not know this broker's store"
                : "has no model of releases before 5.5";
    return Optional.of("Not tested, since Ordeal %s: %s.".formatted(why, String.join(", ", left)));
  }

  /**
   * Runs the possible cases, and stores their results in a directory. After an interrupt it returns
   * the results so far, which are no pass.
   *
   * @throws EnvironmentException where there is no broker
   */
  public ConformanceReport compare(ConformanceSuite wanted, Path directory, Consumer<Case> progress)
      throws InterruptedException {
    Instant begun = Instant.now();
    String build = build();
    ConformanceSuite own = running == null ? wanted.answeredBy(system) : wanted;
    ConformanceSuite suite = possible(own);
    List<String> untested = new ArrayList<>(impossibleAreas(own).stream().toList());
    int borrowed = wanted.cases().size() - own.cases().size();
    if (borrowed > 0) {
      untested.add(
          "Not tested, since the NameServer is Ordeal's own: %s. Name yours with 'exec:nameserver=PROGRAM COMMAND'."
              .formatted(Plurals.counted(borrowed, "case")));
    }
    suite
        .whyNoDisks(system.isEmpty() ? "reference" : system, properties)
        .ifPresent(why -> untested.add("Faults of disks were not tested: " + why));
    ConformanceReport report =
        on(
            directory,
            target -> {
              List<Case> results = results(suite, target, progress, untested);
              String name = system.isEmpty() ? target.nameServerText() : system;
              return new ConformanceReport(
                  name,
                  build,
                  begun.toString(),
                  begun.until(Instant.now()).toMillis() / 1e3,
                  results,
                  untested);
            });
    Documents.save(directory.resolve(ConformanceReport.FILE), report);
    return report;
  }

  /** Returns the results in the order of the suite, and adds what an early end has left out. */
  private List<Case> results(
      ConformanceSuite suite, Target target, Consumer<Case> progress, List<String> untested) {
    Map<String, Case> results = new LinkedHashMap<>();
    suite.cases().forEach(each -> results.put(each.id(), each.unfinished()));
    try {
      suite.run(
          target,
          each -> {
            if (!testbed.interrupted()) { // a case that was cut short would look different
              results.put(each.id(), each);
              progress.accept(each);
            }
          });
      testbed.stopIfAsked();

    } catch (InterruptedException asked) {

      untested.add("The comparison was interrupted before every case was decided.");
    }
    boolean _ = Thread.interrupted(); // the nodes are still to be stopped
    return List.copyOf(results.values());
  }

  /**
   * Applies an action to the running broker, or to one that is started for it in a directory.
   *
   * @throws EnvironmentException where there is no broker
   */
  public <T> T on(Path directory, TargetAction<T> action) throws InterruptedException {
    if (running != null) {
      return action.with(running.get());
    }
    PrivateDirectory files = ServerDirectory.open(directory, properties);
    try (RunningCluster cluster =
        Targets.launch(
            testbed.instrumented(Systems.resolve(system, log)), properties, files.path(), log)) {
      return action.with(Targets.of(cluster));
    } catch (ClusterException e) {
      throw new EnvironmentException(String.valueOf(e.getMessage()), e);
    } finally {
      try (files) {
        files.publishAll();
      } catch (IOException left) {
        log.accept("The files of the nodes were not kept: %s.".formatted(left.getMessage()));
      }
    }
  }
}
