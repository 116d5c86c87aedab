package org.ordeal.workloads.client;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/**
 * Records garbled answers as {@link LogOperations#GARBLED_ANSWER}. A reader asks for the same
 * offset again and again, so each place is recorded once. Thread-safe.
 */
final class GarbledAnswerLog implements Consumer<GarbledAnswer> {

  /** A broker may garble every answer of a long run, and the first already fails it. */
  private static final int MAX_PLACES = 10_000;

  private record RecordedPlace(
      String node, String request, @Nullable String queue, @Nullable Long offset) {}

  private final Recorder recorder;
  private final Set<RecordedPlace> recorded = new HashSet<>();
  private @Nullable RecordedProcess process;

  GarbledAnswerLog(Recorder recorder) {
    this.recorder = recorder;
  }

  @Override
  public synchronized void accept(GarbledAnswer answer) {
    RecordedPlace place =
        new RecordedPlace(answer.node(), answer.request(), answer.queue(), answer.offset());
    if (recorded.size() < MAX_PLACES && recorded.add(place)) {
      process = process == null ? recorder.newProcess() : process;
      process.invoke(LogOperations.GARBLED_ANSWER, answer.queue(), answer.node(), answer.offset());
      process.fail(answer.node(), answer.offset(), answer.request() + ": " + answer.problem());
    }
  }
}
