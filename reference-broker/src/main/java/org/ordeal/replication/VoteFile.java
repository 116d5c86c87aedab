package org.ordeal.replication;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.ordeal.store.Checksums;
import org.ordeal.store.Disk;
import org.ordeal.store.DiskFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Term and vote, forced to the disk before anybody is told, in both flush modes.
 *
 * <pre>
 *   0        4        8                16               24       28            4096
 *   +--------+--------+----------------+----------------+--------+-------------+-------------
 *   | magic  | crc32c | sequence       | term           | length | vote (text) | second slot, the same
 *   +--------+--------+----------------+----------------+--------+-------------+-------------
 * </pre>
 *
 * Each change is forced to one slot, by turns, and then copied to the other: a torn write leaves
 * what was true before it, and later damage leaves a copy. Written in place, so that an election
 * needs no free space: JRaft's own file is renamed into place, which a full disk refuses. JRaft
 * calls under its node's lock, one at a time.
 */
final class VoteFile implements RaftMetaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
  static final String NAME = "vote";
  private static final int MAGIC = 0x4F524456; // ORDV
  private static final int SLOT_BYTES = 4096;
  static final int BYTES = 2 * SLOT_BYTES;
  private static final int FIELDS_BYTES = 28;

  private final Disk disk;
  private final Path path;
  private final long logTerm;
  private final boolean alone;
  private @Nullable DiskFile file;
  private @Nullable NodeImpl node;
  private long sequence;
  private volatile long term; // Written by JRaft under its lock; read by whoever asks.
  private PeerId vote = PeerId.emptyPeer();
  private boolean failed;

  /**
   * A file that {@link #init} opens.
   *
   * @param logTerm the term of the log's last entry, which this file must have reached
   * @param alone whether no earlier vote counts, so that a lost file can be replaced
   */
  VoteFile(Disk disk, Path path, long logTerm, boolean alone) {
    this.disk = disk;
    this.path = path;
    this.logTerm = logTerm;
    this.alone = alone;
  }

  @Override
  public boolean init(@Nullable RaftMetaStorageOptions options) {
    if (options != null) {
      node = options.getNode();
    }
    try {
      load();
      return true;
    } catch (IOException e) {
      LOG.error("Term and vote cannot be read from {}: {}", path, e.getMessage());
      return false;
    }
  }

  /** Reads the file, and returns whether it has the last vote. */
  boolean isIntact() throws IOException {
    var content = disk.readAll(path);
    if (content == null || content.length < BYTES) {
      return false;
    }
    var first = Arrays.copyOfRange(content, 0, SLOT_BYTES);
    var second = Arrays.copyOfRange(content, SLOT_BYTES, BYTES);
    take(first);
    take(second);
    // The first vote goes to the second slot; a term is written before an entry of it is taken.
    return (sequence > 0 || Arrays.equals(first, new byte[SLOT_BYTES])) && term >= logTerm;
  }

  /** Opens the file, and writes a slot again that is torn or damaged. */
  void load() throws IOException {
    create(disk, path);
    if (!isIntact()) {
      if (!alone) {
        throw new IOException("it is damaged or an old copy");
      }
      LOG.warn("{} has lost its vote: going on from the log's term {}.", path, logTerm);
      sequence++;
      term = logTerm;
      vote = PeerId.emptyPeer();
    }
    var opened = disk.open(path);
    file = opened;
    for (var at = 0; sequence > 0 && at < BYTES; at += SLOT_BYTES) {
      var found = ByteBuffer.allocate(SLOT_BYTES);
      opened.read(found, at);
      if (!found.rewind().equals(slot())) {
        opened.write(slot(), at);
      }
      opened.force();
    }
  }

  private ByteBuffer slot() {
    var text = vote.toString().getBytes(StandardCharsets.UTF_8);
    var slot = ByteBuffer.allocate(SLOT_BYTES);
    slot.putInt(MAGIC).putInt(0).putLong(sequence).putLong(term).putInt(text.length).put(text);
    return slot.putInt(4, crc(slot.array(), text.length)).rewind();
  }

  /** Makes the file with neither term nor vote, durably, unless it is there. */
  static void create(Disk disk, Path path) throws IOException {
    var fresh = !disk.exists(path);
    try (var opened = disk.open(path)) {
      if (fresh || opened.size() < BYTES) {
        // Never written whole, so nobody was ever told anything.
        opened.write(ByteBuffer.allocate(BYTES), 0);
        opened.force();
        var directory = path.toAbsolutePath().getParent();
        if (directory != null) {
          disk.forceDirectory(directory);
        }
      }
    }
  }

  private void take(byte[] bytes) {
    var slot = ByteBuffer.wrap(bytes);
    var length = slot.getInt(FIELDS_BYTES - 4);
    if (slot.getInt(0) != MAGIC
        || length < 0
        || length > SLOT_BYTES - FIELDS_BYTES
        || slot.getInt(4) != crc(bytes, length)
        || slot.getLong(8) <= sequence) {
      return;
    }
    sequence = slot.getLong(8);
    term = slot.getLong(16);
    var text = new String(bytes, FIELDS_BYTES, length, StandardCharsets.UTF_8);
    var read = new PeerId();
    vote = read.parse(text) ? read : PeerId.emptyPeer();
  }

  private static int crc(byte[] slot, int textLength) {
    return Checksums.crc32c(slot, 8, FIELDS_BYTES - 8 + textLength);
  }

  private boolean save() {
    if (failed || file == null) {
      return false;
    }
    sequence++;
    try {
      file.write(slot(), (sequence & 1) * SLOT_BYTES);
      file.force();
      file.write(slot(), (~sequence & 1) * SLOT_BYTES);
      return true;
    } catch (IOException e) {
      failed = true;
      LOG.error("Term {} and vote {} cannot be written to {}: {}", term, vote, path, e.toString());
      if (node != null) {
        node.onError(
            new RaftException(
                ErrorType.ERROR_TYPE_META,
                RaftError.EIO,
                "Term and vote could not be made durable in %s: %s",
                path,
                e.getMessage()));
      }
      return false;
    }
  }

  @Override
  public void shutdown() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.warn("Closing {} failed: {}", path, e.toString());
    }
    file = null;
  }

  @Override
  public boolean setTerm(long newTerm) {
    term = newTerm;
    return save();
  }

  @Override
  public long getTerm() {
    return term;
  }

  @Override
  public boolean setVotedFor(PeerId peer) {
    vote = peer;
    return save();
  }

  @Override
  public PeerId getVotedFor() {
    return vote;
  }

  @Override
  public boolean setTermAndVotedFor(long newTerm, PeerId peer) {
    assert newTerm >= term : "term %d after %d".formatted(newTerm, term);
    term = newTerm;
    vote = peer;
    return save();
  }
}
