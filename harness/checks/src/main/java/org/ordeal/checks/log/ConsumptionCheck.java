package org.ordeal.checks.log;

import java.util.Map;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.CommittedOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Sighting;

/**
 * {@code consumption}: what a consumer of a queue is served by its {@code poll}s, and what the
 * group is told of its {@code committed} offset.
 *
 * <ul>
 *   <li>{@code nonmonotonic-poll}: within one poll, offsets do not rise, or one lies below the
 *       offset that was asked for;
 *   <li>{@code poll-skip}: a poll that found messages leaves out offsets, from the one asked for to
 *       the last that it returned;
 *   <li>{@code group-offset-regression}: the committed offset is one that nobody ever tried to
 *       commit, or it went back (see {@link GroupOffsets}).
 * </ul>
 *
 * <p>A poll asks for offsets of its own choice, so a consumer that starts afresh where the group
 * had committed is no skip.
 */
public final class ConsumptionCheck extends DescribedCheck {

  public ConsumptionCheck() {
    super(
        "consumption",
        "Consumers receive every offset in order, and the offset of a group is one that it"
            + " committed.");
  }

  @Override
  public CheckResult judge(History history, CheckBudget budget) {

    AnomalyCollector anomalies = new AnomalyCollector(history);
    GroupOffsets offsets = new GroupOffsets(anomalies, history);
    history.positions().forEach(offsets::take);
    String undecided = truncation(history).or(offsets::whyInconclusive).orElse(null);
    history.ok(PollOp.class).forEach(poll -> polled(anomalies, poll));
    long polls = history.ok(PollOp.class).count();
    long answers = history.ok(CommittedOp.class).count();
    if (undecided == null
        && anomalies.none()
        && history.ok(PollOp.class).allMatch(poll -> poll.sightings().isEmpty())) {
      undecided =
          "Nothing was consumed, so nothing was tested: %d polls returned no message."
              .formatted(polls);
    }
    return anomalies.result(
        name(),
        undecided,
        "%d polls returned every offset in order; %d committed offsets were ones that the group committed."
            .formatted(polls, answers),
        polls + answers,
        Map.of());
  }

  private static void polled(AnomalyCollector anomalies, PollOp poll) {
    String key = LogPass.keyOf(poll);
    long expected = poll.from();
    for (Sighting seen : poll.sightings()) {
      long offset = seen.offset();

      if (offset != expected) {
        String gap = offset < expected ? "" : ": %d were left out".formatted(offset - expected);
        anomalies.add(
            offset < expected ? AnomalyKind.NONMONOTONIC_POLL : AnomalyKind.POLL_SKIP,
            key,
            AnomalyDetails.NONE.offset(offset).with("expected", expected),
            "A poll returned offset %d where %d was to come next%s."
                .formatted(offset, expected, gap),
            poll.invokedAt(),
            poll.completedAt());
      }
      expected = offset + 1;
    }
  }
}
