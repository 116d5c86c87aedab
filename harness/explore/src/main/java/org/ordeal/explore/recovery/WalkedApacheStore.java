package org.ordeal.explore.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ordeal.explore.recovery.Reflection.call;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.check.MessageAccess.Batch;
import org.ordeal.explore.walk.WalkedStore;
import org.ordeal.model.store.FileTree;
import org.ordeal.workloads.client.DecodableMessages;

/** The store of Apache RocketMQ 5 under a walk. For use by one thread. */
final class WalkedApacheStore implements WalkedStore {
  private final ClassLoader loader;
  private final Map<String, String> properties;
  private final Path root;
  private final Set<Integer> queues = new TreeSet<>();
  private ApacheStore store;

  private interface StoreCall<T> {
    T make() throws Exception;
  }

  WalkedApacheStore(ClassLoader loader, Map<String, String> properties, Path root) {
    // The harness's client finds its logging now, before the store's loader hides that.
    var _ = UtilAll.crc32(new byte[0]);
    this.loader = loader;
    this.properties = ApacheStore.inDirectory(properties, root);
    this.root = root;
    this.store = new ApacheStore(loader);
  }

  /** Tells a store that fails from a build that lacks a method. */
  private <T> T attempt(StoreCall<T> work) throws IOException, InterruptedException {
    // The store's libraries, and the threads that it starts, must not find the harness's services.
    Thread.currentThread().setContextClassLoader(loader);
    try {
      return work.make();
    } catch (InterruptedException stopped) {
      throw stopped;
    } catch (Exception failure) {
      if (Throwables.getRootCause(failure) instanceof NoSuchMethodException missing) {
        throw new UnsupportedOperationException(
            "The build lacks the method " + missing.getMessage(), failure);
      }
      throw failure instanceof IOException refusal
          ? refusal
          : new IOException(Reflection.describe(failure), failure);
    }
  }

  @Override
  public void start() throws IOException, InterruptedException {
    store = new ApacheStore(loader);
    var _ = attempt(() -> store.open(properties));
  }

  @Override
  public void stop() {
    store.close();
  }

  /** No thread can be killed, so the files are copied before the stop, and put back after it. */
  @Override
  public void kill() {
    Path copy = root.resolveSibling("killed");
    try {
      while (!copied(copy)) {
        FileTree.discard(copy);
      }
      store.close();
      FileTree.discard(root);
      Files.move(copy, root);
    } catch (IOException ofHarness) {
      throw new UncheckedIOException(ofHarness);
    }
  }

  /** Returns false if the store added or removed a file meanwhile, as RocksDB may. */
  private boolean copied(Path copy) throws IOException {
    try {
      List<Path> files = FileTree.files(root);
      FileTree.copy(root, Files.createDirectory(copy));
      return files.equals(FileTree.files(root));
    } catch (NoSuchFileException removed) {
      return false;
    } catch (UncheckedIOException inListing) {
      if (inListing.getCause() instanceof NoSuchFileException) {
        return false;
      }
      throw inListing;
    }
  }

  @Override
  public SendReceipt send(int queue, String key, String body)
      throws IOException, InterruptedException {
    queues.add(queue);
    return attempt(
        () -> store.send(queue, body.getBytes(UTF_8), 0, Map.of("KEYS", key, "WAIT", "true")));
  }

  @Override
  public List<ServedMessage> read(int queue, long offset) throws IOException, InterruptedException {
    List<ServedMessage> served = new ArrayList<>();
    long next = offset;
    while (true) {
      long from = next;
      Batch batch = attempt(() -> store.pull(queue, from, "*"));
      decode(batch.messages())
          .forEach(one -> served.add(new ServedMessage(one.getQueueOffset(), text(one))));
      if (batch.messages().length == 0 || batch.next() <= from) {
        return served;
      }
      next = batch.next();
    }
  }

  @Override
  public List<String> find(String key) throws IOException, InterruptedException {
    return decode(attempt(() -> store.query(key))).stream().map(WalkedApacheStore::text).toList();
  }

  private static List<MessageExt> decode(byte[] messages) {
    return DecodableMessages.decode(ByteBuffer.wrap(messages));
  }

  private static String text(MessageExt message) {
    return new String(message.getBody(), UTF_8);
  }

  /** Follows the store's own services for cleaning, which begin only a minute after its start. */
  @Override
  public long expire(int files) throws IOException, InterruptedException {
    return attempt(
        () -> {
          Object own = store.opened();
          flush(own);
          long before = (Long) call(own, "getMinPhyOffset");
          call(call(own, "getCommitLog"), "deleteExpiredFile", 0L, 0, 0L, true, files);
          long first = (Long) call(own, "getMinPhyOffset");
          if (first - before > (long) Math.max(1, files) * logFileBytes() || first < before) {
            throw new IOException(
                "the log now begins at %d, and began at %d".formatted(first, before));
          }
          for (int queue : queues) {
            call(call(own, "findConsumeQueue", Ledger.TOPIC, queue), "deleteExpiredFile", first);
          }
          return first;
        });
  }

  /** A file that is old enough to expire was flushed long ago. Each call flushes one file. */
  private static void flush(Object own) {
    long flushed = -1;
    for (long now = (Long) call(own, "flush"); now > flushed; now = (Long) call(own, "flush")) {
      flushed = now;
    }
  }

  @Override
  public void truncate(long position) throws IOException, InterruptedException {
    if (!(Boolean) attempt(() -> call(store.opened(), "truncateFiles", position))) {
      throw new IOException("truncateFiles returns false");
    }
    eraseFrom(position);
  }

  /**
   * The store leaves the dropped records in their file, and its next start would take them back. A
   * replica then truncates again, or has overwritten them with the messages of its master.
   */
  private void eraseFrom(long position) {
    int size = logFileBytes();
    int start = (int) (position % size);
    Path file = root.resolve("commitlog").resolve("%020d".formatted(position - start));
    if (Files.exists(file)) {
      try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
        log.seek(start);
        log.write(new byte[size - start]);
      } catch (IOException ofHarness) {
        throw new UncheckedIOException(ofHarness);
      }
    }
  }

  private int logFileBytes() {
    return (Integer)
        call(call(store.opened(), "getMessageStoreConfig"), "getMappedFileSizeCommitLog");
  }
}
