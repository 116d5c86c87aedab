package org.ordeal.conformance.sequence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Generates operations before, during and after restarts, and then compares all state. */
public final class Sequence {

  /** Operations outside restarts. */
  private static final int OPERATIONS = 150;

  /** Pause between operations while other sequences are not yet ready for a restart. */
  private static final long PAUSE_MILLIS = 100;

  private Sequence() {}

  /**
   * Runs one sequence. The seed chooses its topics, filters and mix of operations; which operation
   * meets a restart also depends on timing.
   *
   * @param timeout limit on every wait outside restarts
   * @param trace takes a line for each request and answer
   * @throws Contradiction at the first answer that the model does not allow
   */
  public static void run(long seed, Transport transport, Duration timeout, Consumer<String> trace)
      throws InterruptedException {
    Session session = new Session(transport, timeout, trace);
    RandomSource random = new RandomSource(new SplittableRandom(seed));
    session.request("group").ask();
    Topics topics = new Topics(session, random);
    Sends sends = new Sends(session, random, topics);
    // In the order in which they finish: writers first.
    List<ModelPart> features =
        List.of(
            sends,
            new Transactions(session, random, topics, sends),
            new Members(session, random, topics),
            topics,
            new PopGroup(session, random, topics.generate(), Selector.randomTags(random), false),
            new PopGroup(session, random, topics.generate(), Selector.randomTags(random), true),
            new Offsets(session, random, topics),
            new Reads(session, random, topics, sends));
    List<ModelStep> mix =
        new ArrayList<>(Collections.nCopies(3, () -> sends.single(topics.randomWritable())));
    for (ModelPart feature : features) {
      feature
          .operations()
          .forEach(each -> mix.addAll(Collections.nCopies(random.of(0, 1, 1, 4), each)));
    }
    try {
      for (int round = 0; round <= transport.restarts() && !transport.othersFailed(); round++) {
        if (round > 0) {
          session.beginRestart();
        }
        while (session.restarting()) {
          random.among(mix).run();
          Thread.sleep(PAUSE_MILLIS);
        }
        for (int i = 0; i < OPERATIONS / (transport.restarts() + 1); i++) {
          random.among(mix).run();
        }
      }
    } catch (RuntimeException wrong) {
      try {
        session.awaitRestart(); // the cluster counts this sequence among those that wait
      } catch (Contradiction also) {
        wrong.addSuppressed(also);
      }
      throw wrong;
    }
    for (ModelPart feature : features) {
      feature.finish();
    }
  }
}
