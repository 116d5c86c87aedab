package org.ordeal.cli.run;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.campaigns.Campaign;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.JobOutcome;
import org.ordeal.campaigns.Testbed;
import org.ordeal.cli.console.Console;
import org.ordeal.history.Note;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;

/**
 * One run from the command line, with its progress and its last lines.
 *
 * @param notes for its results
 */
record SingleRun(Console console, RunSpec spec, Invocation invocation, List<Note> notes) {

  /** Prints the schedule in the format that {@code --schedule} reads, and returns the exit code. */
  int dryRun() {
    RunPlan plan = Testbed.planHere(spec);
    console.testbed().noting(notes).notes(plan).forEach(note -> console.log(note.message()));
    console.seed(plan.request().seed(), plan.traits());
    if (!plan.spec().tuned()) {
      console.testbed().changes(plan).forEach(console::log);
    }
    console.result(ScheduleFile.text(plan.schedule()).stripTrailing());
    return ExitCode.PASS.number();
  }

  /** Executes the run, and returns its exit code. */
  int run() {
    Progress progress = console.progress();
    RunPlan plan = Testbed.planHere(spec);
    console.seed(plan.request().seed(), plan.traits());
    console.naming(spec.cluster().names());
    console.paragraph("Testing: " + plan.guarantee().message());
    Testbed testbed = console.testbed().showing(progress).noting(notes);
    Map<String, String> settings = new TreeMap<>(plan.spec().nameServerProperties());
    settings.putAll(testbed.system(spec).settings(plan.spec()));
    String owner = spec.cluster().files().isEmpty() ? "the servers" : "n0";
    progress.detail("Settings of %s: %s".formatted(owner, Secrets.hidden(settings)));
    GivenProperties.unknown(plan.request().cluster().properties()).forEach(console::log);
    testbed.notes(plan).forEach(note -> progress.detail(note.message()));
    List<Job<RunOutcome>> job = List.of(Job.ofRun("", spec, invocation, JobOutcome::run));
    return console.interruptible(
        "The run was interrupted.",
        () -> console.outcome(new Campaign<RunOutcome>(testbed, _ -> true).run(job).getFirst()));
  }
}
