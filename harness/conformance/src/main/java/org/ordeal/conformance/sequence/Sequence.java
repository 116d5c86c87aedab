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
   * @param patience timeout of every wait outside restarts
   * @param trace takes a line for each request and answer
   * @throws Contradiction at the first answer that the model does not allow
   */
  public static void run(long seed, Transport transport, Duration patience, Consumer<String> trace)
      throws InterruptedException {
    Session session = new Session(transport, patience, trace);
    Dice dice = new Dice(new SplittableRandom(seed));
    session.request("group").ask();
    Topics topics = new Topics(session, dice);
    Sends sends = new Sends(session, dice, topics);
    // In the order in which they finish: writers first.
    List<Feature> features =
        List.of(
            sends,
            new Transactions(session, dice, topics, sends),
            new Members(session, dice, topics),
            topics,
            new PopGroup(session, dice, topics.draw(), Filter.drawTags(dice), false),
            new PopGroup(session, dice, topics.draw(), Filter.drawTags(dice), true),
            new Offsets(session, dice, topics),
            new Reads(session, dice, topics, sends));
    List<Operation> mix =
        new ArrayList<>(Collections.nCopies(3, () -> sends.single(topics.drawWritable())));
    for (Feature feature : features) {
      feature
          .operations()
          .forEach(each -> mix.addAll(Collections.nCopies(dice.of(0, 1, 1, 4), each)));
    }
    try {
      for (int round = 0; round <= transport.restarts() && !transport.othersFailed(); round++) {
        if (round > 0) {
          session.beginRestart();
        }
        while (session.restarting()) {
          dice.among(mix).run();
          Thread.sleep(PAUSE_MILLIS);
        }
        for (int i = 0; i < OPERATIONS / (transport.restarts() + 1); i++) {
          dice.among(mix).run();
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
    for (Feature feature : features) {
      feature.finish();
    }
  }
}
