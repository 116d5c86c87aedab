package org.ordeal.reports;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.Results;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.KeyFact;

/**
 * The first screen of a run's report, beside its headline.
 *
 * @param observations symptoms that violate no guarantee, a sentence each
 */
record RunOverview(RunFiles run, List<String> observations) {

  /** Folders between a run and the summary that counts it, at most. */
  private static final int MAX_DEPTH = 5;

  public List<KeyFact> facts() {
    List<KeyFact> facts = new ArrayList<>();
    facts.add(new KeyFact("Lost", lost(), run.results().missingMessages() > 0 ? "lost" : "counts"));
    if (!observations.isEmpty()) {
      String all = run.info().named(String.join(" ", observations));
      facts.add(new KeyFact("Also seen", all, "observations"));
    }
    facts.add(new KeyFact("Settings", String.join(", ", run.info().settings()), "setting"));
    facts.add(new KeyFact("Not tested", String.join("; ", untested()), "checks"));
    facts.add(new KeyFact("Knossos", knossos(), ""));
    return facts;
  }

  private String lost() {
    Results results = run.results();
    long unknown = results.messages().undecided();
    return "%s of %s acknowledged messages%s"
        .formatted(
            Figures.count(results.missingMessages() - unknown),
            Figures.count(results.messages().acknowledged()),
            unknown == 0 ? "" : "; %s unknown".formatted(Figures.count(unknown)));
  }

  private List<String> untested() {
    List<String> untested = new ArrayList<>();
    List<GuaranteeStatus> guarantees = run.results().guarantees();
    guarantees.stream()
        .filter(one -> !one.tested())
        .sorted(Comparator.comparing(one -> !one.required()))
        .forEach(one -> untested.add(one.kind().describe()));
    if (run.info().warmth() != Warmth.STEADY || run.info().simulated()) {
      untested.add("speed");
    }
    List<String> faults =
        run.results().faults().stream()
            .filter(FaultRecord::tookEffect)
            .map(FaultRecord::fault)
            .distinct()
            .toList();
    untested.add(faults.isEmpty() ? "any fault" : "faults other than " + String.join(", ", faults));
    return untested;
  }

  private boolean checksLinearizability() {
    return run.results().checks().keySet().stream().anyMatch(name -> name.startsWith("lineariz"));
  }

  private String knossos() {
    return checksLinearizability()
        ? "not asked in the run; Ordeal's own engine checked linearizability"
        : "did not run";
  }

  /**
   * Returns the file in the run's directory that {@code --spec} repeats it from: empty for the
   * directory itself, null if there is none. A simulation repeats from its seed, a real run from
   * the times of its faults.
   */
  public @Nullable String repeatFrom() {
    RunDirectory directory = new RunDirectory(run.directory());
    if (run.info().run().audit() != null) {
      return null;
    }
    if (!run.info().simulated() && Files.isRegularFile(directory.executed())) {
      return "";
    }
    return Files.isRegularFile(directory.file(SpecFile.NAME)) ? SpecFile.NAME : null;
  }

  /** Returns the argument of {@code --spec}, relative to the working directory if it lies there. */
  public String repeatPath() {
    Path here = Path.of("").toAbsolutePath();
    Path path = run.directory().toAbsolutePath().resolve(String.valueOf(repeatFrom())).normalize();
    String shown = (path.startsWith(here) ? here.relativize(path) : path).toString();
    return ShellWords.quoted(shown.isEmpty() ? "." : shown);
  }

  /** Returns a relative link to the summary of the command that made the run; empty for none. */
  public String summary() {
    List<String> command = run.info().origin().command();
    if (command.size() > 1 && command.get(1).equals("run")) {
      return "";
    }
    Path folder = run.directory().toAbsolutePath().normalize().getParent();
    for (int up = 1; folder != null && up <= MAX_DEPTH; up++, folder = folder.getParent()) {
      if (StoreIndex.hasSummary(folder)) {
        return "../".repeat(up) + "index.html";
      }
    }
    return "";
  }
}
