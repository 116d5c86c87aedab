package org.ordeal.cli.run;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ordeal.cli.console.Console;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Note;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;

/** Carries out runs from the command line: progress, Ctrl-C, the last lines. */
public final class Runs {

  /** Time in which a run that was broken off must stop its nodes and judge what is known. */
  private static final long CLEAN_STOP_SECONDS = 60;

  private final Console console;

  private final Progress progress;

  public Runs(Console console) {
    this(console, console.progress());
  }

  /**
   * @param progress hears how far each run is
   */
  Runs(Console console, Progress progress) {
    this.console = console;
    this.progress = progress;
  }

  /**
   * One run, to its exit code.
   *
   * @param notes for its results
   */
  int run(RunPlan plan, Invocation invocation, ClusterRuntime runtime, List<Note> notes) {
    console.seed(plan.request().seed(), plan.traits());
    console.say(plan.promise().sentence());
    runtime
        .missing()
        .ifPresent(
            sentence -> {
              throw new org.ordeal.model.failure.EnvironmentException(sentence);
            });
    SystemUnderTest system = Systems.resolve(plan.request().system(), console::say);
    console.say("Settings of every broker: " + words(system.settings(plan.spec())));
    if (!plan.spec().nameServerProperties().isEmpty()) {
      console.say(
          "Settings of NameServers and controllers: " + words(plan.spec().nameServerProperties()));
    }
    GivenProperties.unknown(plan.request().cluster().properties()).forEach(console::say);
    return interruptible(
            interruption -> {
              RunOutcome outcome =
                  Run.of(plan, runtime, system, progress, interruption)
                      .noting(notes)
                      .execute(invocation);
              console.outcome(outcome, interruption.asked());
              return outcome.exitCode();
            })
        .number();
  }

  private static String words(Map<String, String> settings) {
    return Secrets.hidden(settings).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(", "));
  }

  /**
   * Does something that Ctrl-C ends cleanly: the first asks it to stop and waits; the exit code is
   * then that of the work, 2 for a run that was broken off.
   */
  public ExitCode interruptible(Function<Interruption, ExitCode> work) {
    Interruption interruption = new Interruption();
    CountDownLatch done = new CountDownLatch(1);
    AtomicInteger code = new AtomicInteger(ExitCode.INCONCLUSIVE.number());
    Thread hook =
        new Thread(
            () -> {
              interruption.stop();
              console.say("Stopping the nodes; the results so far are kept...");
              try {
                if (!done.await(CLEAN_STOP_SECONDS, TimeUnit.SECONDS)) {
                  console.say("The run did not stop within %d s.".formatted(CLEAN_STOP_SECONDS));
                }
              } catch (InterruptedException again) {
                Thread.currentThread().interrupt();
              }
              // The JVM would end with 130, whatever was found.
              Runtime.getRuntime().halt(code.get());
            },
            "ordeal-interrupt");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      ExitCode result = work.apply(interruption);
      code.set(result.number());
      return result;
    } catch (OrdealException refused) {
      code.set(refused.exitCode().number());
      throw refused;
    } finally {
      done.countDown();
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException alreadyEnding) {
        // The hook is what ends the JVM now.
      }
    }
  }
}
