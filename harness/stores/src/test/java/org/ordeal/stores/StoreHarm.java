package org.ordeal.stores;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.ordeal.model.store.FileTree;

/**
 * One damage to one file of a store.
 *
 * @param seed chooses the place in the file
 * @param crashed whether the store is also marked as not shut down
 */
record StoreHarm(String file, HarmKind kind, long seed, boolean crashed) {
  /** Enough for the wheel; DLedger's index is longer, and has only zeros there. */
  private static final int MAX_READ_BYTES = 40 << 20;

  enum HarmKind {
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

  /** Takes the files by turns, so that a long plan harms each of them in several ways. */
  static List<StoreHarm> plan(Path root, int count, Random random) throws IOException {
    List<String> files = new ArrayList<>();
    for (Path file : FileTree.files(root)) {
      String name = root.relativize(file).toString();
      boolean ofRocksDb = Files.exists(file.resolveSibling("CURRENT"));
      // ZEROS_WITH_BACKUP harms the backups, and one file stands for each RocksDB.
      if (ofRocksDb ? file.endsWith("CURRENT") : !name.endsWith(".bak")) {
        files.add(name);
      }
    }
    Collections.sort(files);
    Collections.shuffle(files, random);
    List<StoreHarm> plan = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      HarmKind kind = HarmKind.values()[random.nextInt(HarmKind.values().length)];
      plan.add(
          new StoreHarm(
              files.get(i % files.size()), kind, random.nextLong(), random.nextBoolean()));
    }
    return plan;
  }

  void apply(Path root) throws IOException {
    Path path = root.resolve(file);
    long size = Files.size(path);
    int used = usedBytes(path);
    int at = new Random(seed).nextInt(Math.max(1, used));
    switch (kind) {
      case DELETE -> Files.delete(path);
      case EMPTY -> change(path, 0, 0, 0);
      case CUT -> change(path, at, 0, 0);
      case GROW -> change(path, size + 20, 0, 0);
      case ZEROS -> change(path, size, 0, used);
      case ZEROS_IN_PART -> change(path, size, at, Math.min(used - at, 300));
      case FOLDER -> {
        Files.delete(path);
        Files.createDirectories(path.resolve("lost+found"));
      }
      case BACKUP_BESIDE -> StoreOverlay.copy(path, Path.of(path + ".old"), size);
      case ZEROS_WITH_BACKUP -> {
        change(path, size, 0, used);
        Files.write(Path.of(path + ".bak"), new byte[100]);
      }
    }
    if (crashed) {
      Files.writeString(root.resolve("abort"), "1");
    }
  }

  private static int usedBytes(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_READ_BYTES);
      int used = bytes.length;
      while (used > 1 && bytes[used - 1] == 0) {
        used--;
      }
      return used;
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
