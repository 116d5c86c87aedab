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
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.store.Checksums;
import org.ordeal.store.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Term and vote, forced to the disk before anybody is told, in both flush modes.
 *
 * <pre>
 *   0        4        8                16               24       28            4096
 *   +--------+--------+----------------+----------------+--------+-------------+
 *   | magic  | crc32c | sequence       | term           | length | vote (text) |
 *   +--------+--------+----------------+----------------+--------+-------------+
 * </pre>
 *
 * Each change is forced to the file {@code vote}, and then to {@code vote-copy}: a torn write
 * leaves what was true before it, and later damage to one file, or its loss, leaves a copy. Written
 * in place, so that an election needs no free space: JRaft's own file is renamed into place, which
 * a full disk refuses. JRaft calls under its node's lock, one at a time.
 */
final class VoteFile implements RaftMetaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
  static final String NAME = "vote";
  private static final int MAGIC = 0x4F524456; // ORDV
  static final int BYTES = 4096;
  private static final int FIELDS_BYTES = 28;

  private final Disk disk;
  private final Path path;
  private final long logTerm;
  private final boolean alone;
  private final List<Path> copies;
  private @Nullable NodeImpl node;
  private long sequence;
  private volatile long term; // Written by JRaft under its lock; read by whoever asks.
  private PeerId vote = PeerId.emptyPeer();
  private boolean failed;

  /**
   * A file that {@link #init} opens.
   *
   * @param logTerm the term of the log's last entry, which this file must have reached
   * @param alone whether no earlier vote counts, so that missing files can be created
   */
  VoteFile(Disk disk, Path path, long logTerm, boolean alone) {
    this.disk = disk;
    this.path = path;
    this.copies = List.of(path, path.resolveSibling(NAME + "-copy"));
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

  /** Reads both files, and returns whether one has the last vote. */
  boolean isIntact() throws IOException {
    for (var copy : copies) {
      take(Arrays.copyOf(Objects.requireNonNullElse(disk.readAll(copy), new byte[0]), BYTES));
    }
    return sequence > 0 && term >= logTerm; // A term is written before an entry of it is taken.
  }

  /** Reads the vote, and writes a file again that is missing, torn or damaged. */
  void load() throws IOException {
    if (!isIntact()) {
      if (!alone) {
        throw new IOException("it is damaged or an old copy");
      }
      sequence++;
      term = logTerm;
      vote = PeerId.emptyPeer();
    }
    write();
    disk.forceDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
  }

  /**
   * Uses up the vote of all terms up to this one, in which a forgotten vote may have been cast.
   * Call it after {@link #load}, while JRaft does not run.
   */
  void abstain(long lastTerm, PeerId self) throws IOException {
    if (lastTerm > term || (lastTerm > 0 && lastTerm == term && vote.isEmpty())) {
      term = lastTerm;
      vote = self; // Counts for nothing, since this member is no candidate in that term.
      sequence++;
      write();
    }
  }

  private void write() throws IOException {
    var text = vote.toString().getBytes(StandardCharsets.UTF_8);
    var slot = ByteBuffer.allocate(BYTES);
    slot.putInt(MAGIC).putInt(0).putLong(sequence).putLong(term).putInt(text.length).put(text);
    slot.putInt(4, crc(slot.array(), text.length));
    for (var copy : copies) {
      var differs = !Arrays.equals(disk.readAll(copy), slot.array());
      try (var file = disk.open(copy)) {
        if (differs) { // Else a torn write could destroy the only good copy.
          file.write(slot.rewind(), 0);
        }
        file.force();
      }
    }
  }

  private void take(byte[] bytes) {
    var slot = ByteBuffer.wrap(bytes);
    var length = slot.getInt(FIELDS_BYTES - 4);
    if (slot.getInt(0) != MAGIC
        || length < 0
        || length > BYTES - FIELDS_BYTES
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
    if (failed) {
      return false;
    }
    sequence++;
    try {
      write();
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
  public void shutdown() {}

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
