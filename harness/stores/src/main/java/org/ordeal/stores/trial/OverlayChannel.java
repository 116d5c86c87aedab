package org.ordeal.stores.trial;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A copy-on-write view of a large file that needs neither a mount nor root.
 *
 * <p>The overlay has a <em>placeholder</em> in place of the file: a sparse file of the same size
 * whose first bytes name the original. A broker that opens the placeholder gets a private mapping
 * of the original, from a descriptor that is open only for reading. Changed pages stay in the
 * broker's memory. Whatever the broker does to the file in another way hits the placeholder.
 *
 * <p>It has the operations that RocketMQ's mapped files use, and is as thread-safe as they need.
 */
public final class OverlayChannel extends FileChannel {
  /** The size of the smallest placeholder. */
  public static final int MIN_BYTES = 8192;

  private static final String MARK = "ordeal-placeholder ";

  private final FileChannel placeholder;
  private MappedByteBuffer content;
  private volatile int position;

  private OverlayChannel(FileChannel placeholder, MappedByteBuffer content) {
    this.placeholder = placeholder;
    this.content = content;
  }

  /** Writes the placeholder of a file that has at least {@link #MIN_BYTES}. */
  public static void writePlaceholder(Path original, Path placeholder) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(placeholder.toFile(), "rw")) {
      out.write((MARK + original.toRealPath().toUri() + "\n").getBytes(US_ASCII));
      out.setLength(Files.size(original));
    }
  }

  /** Stands in for {@link RandomAccessFile#getChannel}. */
  public static FileChannel of(RandomAccessFile file) throws IOException {
    FileChannel channel = file.getChannel();
    ByteBuffer head = ByteBuffer.allocate(MIN_BYTES);
    channel.read(head, 0);
    String text = new String(head.array(), US_ASCII);
    if (!text.startsWith(MARK)) {
      return channel;
    }
    Path original = Path.of(URI.create(text.substring(MARK.length(), text.indexOf('\n'))));
    try (FileChannel readOnly = FileChannel.open(original)) {
      // The kernel maps a read-only descriptor privately; only the JDK asks for a writable one.
      Field writable = readOnly.getClass().getDeclaredField("writable");
      writable.setAccessible(true);
      writable.setBoolean(readOnly, true);
      return new OverlayChannel(channel, readOnly.map(MapMode.PRIVATE, 0, readOnly.size()));
    } catch (IOException | ReflectiveOperationException failure) {
      // The broker would report this as damage of the store.
      throw TrialProgram.giveUp("%s cannot be mapped: %s".formatted(original, failure));
    }
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long size) throws IOException {
    if (from + size > content.capacity()) {
      // A mapping beyond the end extends a file, so the placeholder becomes a real copy.
      ByteBuffer old = content;
      content = placeholder.map(MapMode.READ_WRITE, 0, from + size);
      content.put(0, old, 0, old.capacity());
    }
    // RocketMQ releases a slice less reliably than a whole mapping.
    return size == content.capacity() ? content : content.slice((int) from, (int) size);
  }

  @Override
  public int read(ByteBuffer target, long from) {
    if (from >= content.capacity()) {
      return -1;
    }
    int length = Math.min(target.remaining(), content.capacity() - (int) from);
    target.put(content.duplicate().clear().slice((int) from, length));
    return length;
  }

  @Override
  public int read(ByteBuffer target) {
    int length = read(target, position);
    position(position + Math.max(0L, length));
    return length;
  }

  @Override
  public long read(ByteBuffer[] targets, int first, int count) {
    throw unsupported();
  }

  @Override
  public int write(ByteBuffer source, long from) {
    int length = source.remaining();
    content.duplicate().clear().position((int) from).put(source);
    return length;
  }

  @Override
  public int write(ByteBuffer source) {
    int length = write(source, position);
    position((long) position + length);
    return length;
  }

  @Override
  public long write(ByteBuffer[] sources, int first, int count) {
    throw unsupported();
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long next) {
    position = Math.toIntExact(next);
    return this;
  }

  @Override
  public long size() {
    return content.capacity();
  }

  @Override
  public void force(boolean withMetadata) {
    // Nothing of a trial is durable.
  }

  @Override
  public FileChannel truncate(long size) {
    throw unsupported();
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel target) {
    throw unsupported();
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long from, long count) {
    throw unsupported();
  }

  @Override
  public FileLock lock(long from, long size, boolean shared) {
    throw unsupported();
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) {
    throw unsupported();
  }

  @Override
  protected void implCloseChannel() throws IOException {
    placeholder.close();
  }

  private static RuntimeException unsupported() {
    return TrialProgram.giveUp("it uses a file in a way that the overlay does not support");
  }
}
