package org.ordeal.stores;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Jazzer's target, run by {@code benchmarks/stores.sh}. An input is a list of changes to the files
 * of sound replicas: a file (1 byte), a position (2), a length (1; 0 truncates), and new bytes.
 */
public final class StoreFuzzer {
  private static @Nullable StoreFuzzer shared;

  private final List<StoreSource> stores = new ArrayList<>();
  private final List<Path> files;

  StoreFuzzer(Path directory) throws IOException {
    for (int i = 0; i < 4; i++) {
      WrittenStore store =
          new WrittenStore(directory.resolve("n" + i), i >= 2).send(24, true).checkpoint();
      store.text(i % 2 == 0 ? "abort" : "lock", "").text("epochFileCheckpoint", "1\n0\n1-0\n");
      store.text("config/consumerOffset.json", "{\"offsetTable\":{\"T@G\":{0:1}}}");
      store.text("config/delayOffset.json", "{\"offsetTable\":{1:0}}");
      store.text("config/timercheck", "\0".repeat(24)).text("timerwheel", "\0".repeat(64));
      store.write("timerlog", 200, 0, ByteBuffer.allocate(12).putInt(52).putLong(-1).array());
      stores.add(StoreSource.of(store.root, ""));
    }
    try (Stream<Path> all = Files.walk(directory)) {
      files = all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Tries one input, in the working directory. */
  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    shared = shared == null ? new StoreFuzzer(Path.of("stores")) : shared;
    shared.check(input);
  }

  List<StoreReport> check(byte[] input) throws IOException {
    Map<Path, byte[]> sound = new HashMap<>();
    for (ByteBuffer in = ByteBuffer.wrap(input); in.remaining() >= 4; ) {
      Path file = files.get((in.get() & 0xff) % files.size());
      sound.putIfAbsent(file, Files.readAllBytes(file));
      try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
        out.seek(in.getChar() % (out.length() + 1));
        byte[] bytes = new byte[Math.min(in.get() & 15, in.remaining())];
        in.get(bytes);
        out.write(bytes);
        out.setLength(bytes.length == 0 ? out.getFilePointer() : out.length());
      }
    }
    List<StoreReport> reports = StoreCheck.afterRun(stores).reports();
    RealStores.check(stores.subList(0, 2));
    reports.forEach(StoreReport::lines);
    for (var file : sound.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
    return reports;
  }
}
