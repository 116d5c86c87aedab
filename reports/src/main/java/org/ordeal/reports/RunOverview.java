package org.ordeal.reports;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.Results;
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
    long stale = run.results().staleReads();
    if (stale > 0) {
      String text = Figures.count(stale) + ", so the history is not linearizable";
      facts.add(new KeyFact("Stale reads", text, "stale-reads"));
    }
    if (!observations.isEmpty()) {
      List<String> all = observations.stream().map(run.info()::named).toList();
      facts.add(KeyFact.of("Also seen", all, "observations"));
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

  /** Returns null for an audit, and for a run that lacks the file from which it repeats. */
  public @Nullable RepeatSpec repeat() {
    return run.info().run().audit() == null
        ? RepeatSpec.of(run.directory(), run.info().simulated()).orElse(null)
        : null;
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
