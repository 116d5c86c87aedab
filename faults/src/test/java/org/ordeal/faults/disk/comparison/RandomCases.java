package org.ordeal.faults.disk.comparison;

import static org.ordeal.faults.disk.comparison.CrashCase.K;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Random sequences of four changes in the vocabulary of CrashMonkey's ACE, with syncs among them:
 * few names, so that the changes meet.
 */
final class RandomCases {
  private static final int CHANGES = 4;
  private static final List<String> FILES = List.of("foo", "bar", "A/foo", "A/bar", "B/foo");
  private static final List<String> DIRECTORIES = List.of("A", "B", "C");

  private final Random random;
  private int committed;

  private RandomCases(long seed) {
    random = new Random(seed);
  }

  /** Returns the case of a seed: the same one each time. */
  static CrashCase of(long seed) {
    return new CrashCase("random " + seed, new RandomCases(seed).generate());
  }

  private List<Step> generate() {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < CHANGES; i++) {
      steps.add(change());
      if (random.nextInt(4) == 0) {
        steps.add(sync());
      }
    }
    if (random.nextInt(10) < 7) {
      steps.add(sync());
    }
    return steps;
  }

  @SafeVarargs
  private <T> T oneOf(T... some) {
    return some[random.nextInt(some.length)];
  }

  private String file() {
    return FILES.get(random.nextInt(FILES.size()));
  }

  private String directory() {
    return DIRECTORIES.get(random.nextInt(DIRECTORIES.size()));
  }

  private Step change() {
    String file = file();
    char value = oneOf('v', 'w', 'x', 'y');
    return switch (random.nextInt(20)) {
      case 0 -> Step.create(file);
      case 1, 2 -> Step.write(file, value, oneOf(0, K, 4 * K), oneOf(K, 2 * K, 5000));
      case 3 -> Step.write(file, value, oneOf(100, 4 * K, 16 * K), oneOf(100, K));
      case 4 -> Step.writeMapped(file, value, 0, oneOf(100, K));
      case 5 -> Step.rewrite(file, value, oneOf(K, 9000));
      case 6 -> Step.allocate(file, oneOf(0, 4 * K), 4 * K);
      case 7 -> Step.allocateKeepingSize(file, oneOf(0, 4 * K), 4 * K);
      case 8 -> Step.link(file, file());
      case 9, 10 -> Step.unlink(file);
      case 11, 12 -> Step.rename(file, file());
      case 13 -> Step.rename(directory(), directory());
      case 14 -> Step.mkdir(directory());
      case 15 -> Step.rmdir(directory());
      case 16 -> Step.symlink("foo", file);
      case 17 -> Step.truncate(file, oneOf(0, 50, 5000, 30_000));
      case 18 -> random.nextBoolean() ? Step.setAttribute(file, "1") : Step.removeAttribute(file);
      default -> Step.chmod(file, oneOf(0600, 0640));
    };
  }

  private Step sync() {
    return switch (random.nextInt(8)) {
      case 0, 1 -> Step.fsync(file());
      case 2 -> Step.fdatasync(file());
      case 3 -> Step.fsync(oneOf(".", "A", "B"));
      default -> Step.commit("z" + ++committed);
    };
  }
}
