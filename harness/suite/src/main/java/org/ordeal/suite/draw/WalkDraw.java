package org.ordeal.suite.draw;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.ordeal.explore.walk.WalkStep;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.runner.plan.SeededRandom;

/** Draws the files and the steps of a walk. */
public final class WalkDraw {
  /** One page. It holds one to twenty-five of the messages of a walk. */
  private static final int LOG_FILE_BYTES = 4_096;

  private static final int QUEUE_ENTRY_BYTES = 20;
  private static final int MAX_BODY_BYTES = 3_000;

  /** A start takes as long as fifty other steps. */
  private static final int MAX_STARTS = 6;

  private static final Pattern OF_STORE =
      Pattern.compile("org/apache/rocketmq/store/(?!timer/|ha/|dledger/|pop/|transaction/).*");

  private WalkDraw() {}

  /** Returns whether a walk may run a method. */
  static boolean runs(ChangedMethod method) {
    return OF_STORE.matcher(method.owner()).matches();
  }

  /** Returns whether a setting is one of those that give every walk its small files. */
  public static boolean isOfFiles(String setting) {
    return files(new SeededRandom(0)).containsKey(setting);
  }

  /**
   * Returns the settings of files that roll at nearly every step. Recovery must still look back
   * over all of them, and a full disk of the machine must delete none.
   */
  static Map<String, String> files(SeededRandom random) {
    return Map.of(
        "mappedFileSizeCommitLog",
        String.valueOf(LOG_FILE_BYTES),
        "mappedFileSizeConsumeQueue",
        String.valueOf(QUEUE_ENTRY_BYTES * random.pick(List.of(2, 3, 10))),
        "commitLogRecoverMaxNum",
        "100000",
        "cleanFileForciblyEnable",
        "false",
        "maxHashSlotNum",
        "100",
        "maxIndexNum",
        String.valueOf(random.pick(List.of(20, 1_000))));
  }

  /** Each walk leaves some kinds of step out: a restart may heal what a truncation has broken. */
  static List<WalkStep> steps(SeededRandom random) {
    List<WalkAction> deck = new ArrayList<>(Collections.nCopies(10, WalkAction.SEND));
    for (WalkAction action : List.of(WalkAction.EXPIRE, WalkAction.TRUNCATE)) {
      deck.addAll(Collections.nCopies(random.pick(List.of(0, 2, 5, 5)), action));
    }
    for (WalkAction action : List.of(WalkAction.RESTART, WalkAction.KILL)) {
      deck.addAll(Collections.nCopies(random.pick(List.of(0, 1, 1)), action));
    }
    int queues = random.pick(List.of(1, 2, 3, 3, 5));
    int maxBytes = random.pick(List.of(100, 1_000, 1_000, MAX_BODY_BYTES));
    int length = random.pick(List.of(40, 100, 250));
    List<WalkStep> steps = new ArrayList<>();
    int starts = 0;
    while (steps.size() < length) {
      WalkAction action = random.pick(deck);
      switch (action) {
        case SEND ->
            steps.add(
                WalkStep.send(
                    1 + random.nextInt(4), random.nextInt(queues), 8 + random.nextInt(maxBytes)));
        case EXPIRE -> steps.add(WalkStep.of(action, 1 + random.nextInt(3)));
        case TRUNCATE -> steps.add(WalkStep.of(action, random.pick(List.of(1, 2, 3, 5, 8, 20))));
        case RESTART, KILL -> {
          // Spread over the whole walk, since a long history is what a start must cope with.
          if (starts * length <= steps.size() * MAX_STARTS) {
            starts++;
            steps.add(WalkStep.of(action, 0));
          }
        }
      }
    }
    return steps;
  }
}
