package org.ordeal.verdict;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.Documents;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.Waivers;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.ProgramResult.MessageFlow;
import org.ordeal.verdict.program.ProgramRound;
import org.ordeal.verdict.program.ProgramRound.FaultSpan;
import org.ordeal.verdict.program.ProgramRound.FlowScope;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent;

/**
 * {@code program}: checks the messages of a user's program, round by round. Its missing messages
 * get the waivers of Ordeal's own. Immutable.
 *
 * @param directory has the program's events and readings
 */
record ProgramRounds(RunInfo info, RunEvidence evidence, History history, Path directory) {
  /**
   * Age up to which a fault is assumed to take a message: a broker's longest flush interval and the
   * kernel's write-back. Only Ordeal's own messages, in the same logs, are followed in the files.
   */
  private static final Duration AT_RISK = Duration.ofSeconds(40);

  /** Checks one round, counted from 0. */
  CheckResult check(int round) {
    ProgramResult result;
    try {
      result = judge(round);
    } catch (IOException | UsageException unread) {
      String why = "The program's messages were not read: " + unread.getMessage();
      result = new ProgramResult(List.of(), List.of(), List.of(why), false);
    }
    String reason = String.join(" ", result.lines());
    long acknowledged = result.flows().stream().mapToLong(MessageFlow::acknowledged).sum();
    Map<String, Object> details =
        Map.of(ProgramResult.CHECK, new ObjectMapper().convertValue(result, Object.class));
    return new CheckResult(
        ProgramResult.CHECK,
        result.verdict(),
        reason,
        acknowledged,
        0,
        Map.of(),
        List.of(),
        details);
  }

  private QueueReading reading(int round) {
    return round < 0
        ? QueueReading.startingAt(0)
        : Documents.read(QueueReading.file(directory, round), QueueReading.class);
  }

  private ProgramResult judge(int round) throws IOException {
    QueueReading previous = reading(round - 1);
    QueueReading reading = reading(round);
    List<Operation> nemesis = new ArrayList<>(List.of(new LogsUnread(AT_RISK).at(0, 0)));
    history.events().stream()
        .filter(op -> op.startNanos() <= reading.endNanos() && !(op.event() instanceof LogRead))
        .forEach(op -> nemesis.add(op.invocation()));
    FaultTimeline timeline = FaultTimeline.of(history);
    List<FaultRecord> faults =
        evidence.faults().stream()
            .takeWhile(fault -> fault.startNanos() <= reading.endNanos())
            .toList();
    Waivers waivers = new Waivers(info, faults, timeline);
    List<FaultSpan> own = new ArrayList<>();
    for (FaultRecord fault : faults) {
      if (fault.startNanos() > previous.endNanos()) {
        long end = fault.lastNanos();
        own.add(new FaultSpan(fault.fault(), timeline.injectedNanos(fault), end, end));
      }
    }
    List<WireEvent> events = WireEvent.read(directory, reading.events());
    Function<CheckResult, Verdict> rule =
        check -> RuledCheck.of(check, waivers::rule).stored().verdict();
    return new ProgramRound(events, previous, reading, nemesis, rule).result(own, FlowScope.ALL);
  }
}
