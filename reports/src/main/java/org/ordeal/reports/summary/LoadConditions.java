package org.ordeal.reports.summary;

import static org.ordeal.history.text.Plurals.counted;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.Warmth;

/**
 * All that changes a latency, beside the flush mode and the faults.
 *
 * @param words the part of it that every heading has
 * @param traits the other parts, which a heading has only to differ from another heading
 */
record LoadConditions(String cluster, String words, Warmth warmth, List<LoadTrait> traits) {

  private static final int DIGEST_DIGITS = 8;

  /** A value that is compared, and a phrase for it. */
  record LoadTrait(@Nullable Object value, String phrase) {}

  /** Returns nothing for a run whose description is gone: it is like no other. */
  static Optional<LoadConditions> of(SummaryRun run) {
    if (run.simulated()) {
      return Optional.of(new LoadConditions(run.title(), "virtual time", Warmth.COLD, List.of()));
    }
    RunInfo info;
    try {
      info = new RunDirectory(run.directory()).info();
    } catch (OrdealException unreadable) {
      return Optional.empty();
    }
    LoadSpec load = info.spec().load();
    Warmth warmth = Warmth.of(info);
    String words =
        "%s, %s operations a second, %s".formatted(load.workload(), load.rate(), warmth.words);
    return Optional.of(new LoadConditions(run.title(), words, warmth, traits(info)));
  }

  List<String> phrases() {
    return traits.stream().map(LoadTrait::phrase).toList();
  }

  private static List<LoadTrait> traits(RunInfo info) {
    LoadSpec load = info.spec().load();
    LoadShape shape = load.shape();
    String digest = info.systemDigest();
    var disks = info.setup().disks();
    return List.of(
        new LoadTrait(
            digest, "build " + digest.substring(0, Math.min(digest.length(), DIGEST_DIGITS))),
        new LoadTrait(info.runtime(), Summary.place(info.runtime())),
        new LoadTrait(disks, disks == null ? "on plain disks" : "on fault disks"),
        new LoadTrait(
            load.measuresSpeed(), load.measuresSpeed() ? "tuned for speed" : "not tuned for speed"),
        number(load.clients(), "client"),
        number(shape.topics(), "topic"),
        number(shape.queues(), "queue"),
        new LoadTrait(
            shape.messageBytes(),
            shape.messageBytes() == null
                ? "messages of mixed sizes"
                : "messages of " + counted(shape.messageBytes(), "byte")),
        new LoadTrait(
            shape.features(),
            shape.features() == null ? "the seed's features" : "features " + shape.features()));
  }

  private static LoadTrait number(@Nullable Integer count, String thing) {
    return new LoadTrait(
        count, count == null ? "the default %ss".formatted(thing) : counted(count, thing));
  }
}
