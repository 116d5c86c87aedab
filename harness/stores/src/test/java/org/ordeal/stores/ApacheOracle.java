package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.ApacheLoader.LoadedStore;

/**
 * Damages the files of a real store, and compares the check with Apache's own loader.
 *
 * @param seed chooses the damages
 * @param directory an empty folder to work in
 */
record ApacheOracle(String version, long seed, Path directory) {
  /** Each broker keeps two buffers of the size of its timer wheel. */
  private static final int STORES_FOR_EACH_JVM = 20;

  /**
   * The loader neither delivers nor saves timers, so it cannot confirm that these files are sound.
   */
  private static final String OF_TIMERS = "timerlog/.*|config/timer(check|metrics.*)";

  private enum Harm {
    DELETE,
    EMPTY,
    CUT,
    GROW,
    ZEROS,
    ZEROS_IN_PART,
    FOLDER,
    BACKUP_BESIDE,
    ZEROS_WITH_BACKUP
  }

  private record PlannedHarm(String file, Harm harm, long seed, boolean crashed) {
    void apply(Path root) throws IOException {
      Path path = root.resolve(file);
      byte[] bytes = Files.readAllBytes(path);
      int used = bytes.length;
      while (used > 1 && bytes[used - 1] == 0) {
        used--;
      }
      Random random = new Random(seed);
      int at = random.nextInt(Math.max(1, used));
      switch (harm) {
        case DELETE -> Files.delete(path);
        case EMPTY -> change(path, 0, 0, 0);
        case CUT -> change(path, at, 0, 0);
        case GROW -> change(path, bytes.length + 20, 0, 0);
        case ZEROS -> change(path, bytes.length, 0, used);
        case ZEROS_IN_PART -> change(path, bytes.length, at, Math.min(used - at, 300));
        case FOLDER -> {
          Files.delete(path);
          Files.createDirectories(path.resolve("lost+found"));
        }
        case BACKUP_BESIDE -> Files.write(Path.of(path + ".old"), bytes);
        case ZEROS_WITH_BACKUP -> {
          change(path, bytes.length, 0, used);
          Files.write(Path.of(path + ".bak"), new byte[100]);
        }
      }
      if (crashed) {
        Files.writeString(root.resolve("abort"), "1");
      }
    }

    private static void change(Path file, long length, int from, int zeros) throws IOException {
      try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
        out.seek(from);
        out.write(new byte[zeros]);
        out.setLength(length);
      }
    }
  }

  /** Returns the damages after which the verdict contradicts what the release serves. */
  List<String> disagreements(int damages) throws IOException, InterruptedException {
    List<Path> jars = RealStores.jars(version);
    List<String> disagreements = new ArrayList<>();
    int harmful = 0;
    for (List<PlannedHarm> harms : Lists.partition(plan(damages), STORES_FOR_EACH_JVM)) {
      Path work = directory.resolve("work");
      ApacheLoader loader = new ApacheLoader(jars, work.resolve("loader"));
      loader.add(RealStores.sound(version, work.resolve("sound")), Map.of());
      List<StoreReport> reports = new ArrayList<>();
      for (PlannedHarm harm : harms) {
        StoreSource store = RealStores.sound(version, work.resolve("n" + reports.size()));
        harm.apply(store.root());
        reports.add(RealStores.check(List.of(store)).reports().getFirst());
        loader.add(store, Map.of());
      }
      List<LoadedStore> loaded = loader.run();
      assertThat(loaded.getFirst().queues())
          .containsEntry("orders/0", new ApacheLoader.ServedQueue(85, 85));
      for (int i = 0; i < harms.size(); i++) {
        boolean whole = servesAll(loaded.get(i + 1), loaded.getFirst());
        Verdict verdict = reports.get(i).verdict();
        harmful += whole ? 0 : 1;
        if (whole
            ? verdict == Verdict.FAIL && !harms.get(i).file.matches(OF_TIMERS)
            : verdict == Verdict.PASS) {
          disagreements.add("%s: %s".formatted(harms.get(i), verdict));
          System.out.printf(
              "%s%n  %s%n  %s%n", harms.get(i), loaded.get(i + 1), reports.get(i).lines());
        }
      }
      FileTree.delete(work);
    }
    System.out.printf("%s: %d of %d damages were harmful.%n", version, harmful, damages);
    return disagreements;
  }

  private static boolean servesAll(LoadedStore damaged, LoadedStore sound) {
    return damaged.refusal().isEmpty()
        && sound.queues().entrySet().stream()
            .allMatch(
                queue ->
                    queue.getValue().messages() == 0
                        || queue.getValue().equals(damaged.queues().get(queue.getKey())))
        && damaged.offsets().keySet().containsAll(sound.offsets().keySet())
        && damaged.topics().containsAll(List.of("orders", "idle"));
  }

  /** Takes the files by turns, so that a long plan harms each of them in several ways. */
  private List<PlannedHarm> plan(int damages) throws IOException {
    Path root = RealStores.sound(version, directory.resolve("listed")).root();
    Random random = new Random(seed);
    List<String> files =
        new ArrayList<>(
            FileTree.files(root).stream()
                .map(file -> root.relativize(file).toString())
                .sorted()
                .toList());
    Collections.shuffle(files, random);
    int first = random.nextInt(Harm.values().length);
    List<PlannedHarm> plan = new ArrayList<>();
    for (int i = 0; i < damages; i++) {
      int file = i % files.size();
      Harm harm = Harm.values()[(first + file + i / files.size()) % Harm.values().length];
      plan.add(new PlannedHarm(files.get(file), harm, random.nextLong(), random.nextInt(3) == 0));
    }
    return plan;
  }
}
