package org.ordeal.verdict.judged;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;
import org.ordeal.verdict.guarantee.Waivers;

/** A check together with the waivers of a run. Its result leaves out what they waive. */
public record WithWaivers(HistoryCheck inner, RunSpec run) implements HistoryCheck {
  public static final RunSpec REFERENCE =
      RunSpec.of("log").withCluster(Servers.of(Topology.DLEDGER, Flush.SYNC));
  public static final RunSpec APACHE = REFERENCE.withSystem("rocketmq:5.5.1");

  WithWaivers(HistoryCheck inner) {
    this(inner, REFERENCE);
  }

  @Override
  public String name() {
    return inner.name();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    return ruled(inner.check(history, budget), waivers(run, History.of(history), true));
  }

  static CheckResult ruled(CheckResult found, Waivers waivers) {
    RuledCheck ruled = RuledCheck.of(found, waivers::rule);
    boolean all = ruled.ruled(RulingKind.VIOLATED).count() == ruled.rulings().size();
    return (all ? found : ruled.only(RulingKind.VIOLATED))
        .with(ruled.stored().verdict(), ruled.stored().reason());
  }

  /** Returns the waivers of a run with the faults that a history begins. */
  public static Waivers waivers(RunSpec run, History history, boolean tookEffect) {
    List<FaultRecord> faults = new ArrayList<>();
    for (var op : history.events()) {
      if (op.event() instanceof FaultChanged(FaultInfo one, Stage stage, _, _)
          && stage == Stage.BEGINNING) {
        faults.add(
            new FaultRecord(
                one.name(),
                one.traits(),
                one.target(),
                one.nodes(),
                one.attributes(),
                op.startNanos(),
                null,
                tookEffect,
                List.of(),
                Map.of()));
      }
    }
    return new Waivers(
        SampleRuns.info(run, new Guarantee(true, "")), faults, FaultTimeline.of(history));
  }
}
