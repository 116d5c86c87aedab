package org.ordeal.faults.disk.fuse;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.Memory;

/**
 * The buffers of one reader thread: the request that it serves and the answer that it builds.
 * Offsets count from the beginning of the payload. Used by one thread at a time.
 */
public final class FuseRequest {
  /** FUSE_WRITE_CACHE, a flag of writes. */
  private static final int WRITE_CACHE = 1;

  /** Bytes before a request's payload. */
  static final int IN_HEADER = 40;

  /** Bytes before an answer's payload. */
  static final int OUT_HEADER = 16;

  /** The largest write that the kernel may hand over, and the largest read that it may ask for. */
  public static final int MAX_DATA = 1 << 20;

  private static final int FSYNC_FDATASYNC = 1;

  static final int BUFFER = MAX_DATA + (64 << 10);

  final MemorySegment in = Memory.reserve(BUFFER);
  final MemorySegment out = Memory.reserve(BUFFER);
  private final Runnable beforeLong;
  private long received;

  /** Buffers without a request. */
  public FuseRequest() {
    this(() -> {});
  }

  /**
   * Buffers without a request.
   *
   * @param beforeLong called when serving a request may take long
   */
  FuseRequest(Runnable beforeLong) {
    this.beforeLong = beforeLong;
  }

  /** Reads the next request; returns its length or a negated error number. */
  long readFrom(int connection) {
    received = Libc.read(connection, in, BUFFER);
    return received;
  }

  /**
   * Has another thread read the next requests, because serving this one may take long: it waits for
   * a disk, a fault or another request. May be called again.
   */
  public void mayTakeLong() {
    beforeLong.run();
  }

  public void free() {
    Memory.release(in);
    Memory.release(out);
  }

  /** Returns the operation; see {@link Opcode}. */
  public int opcode() {
    return in.get(JAVA_INT_UNALIGNED, 4);
  }

  /**
   * Returns whether it is a sync that asks for the data alone: {@code fdatasync}, {@code msync}.
   */
  public boolean isDataSync() {
    return opcode() == Opcode.FSYNC && (u32(8) & FSYNC_FDATASYNC) != 0;
  }

  /** The number that its answer, and an interrupt, refer to it by. */
  public long unique() {
    return in.get(JAVA_LONG_UNALIGNED, 8);
  }

  /** The inode that it is about. */
  public long node() {
    return in.get(JAVA_LONG_UNALIGNED, 16);
  }

  /** Returns the user id of the caller. */
  public int uid() {
    return in.get(JAVA_INT_UNALIGNED, 24);
  }

  /** Returns the group id of the caller. */
  public int gid() {
    return in.get(JAVA_INT_UNALIGNED, 28);
  }

  /** The thread that asks; 0 where it is of a process that this one cannot see. */
  public int caller() {
    return in.get(JAVA_INT_UNALIGNED, 32);
  }

  /** A 32-bit number of its payload. */
  public int u32(int at) {
    return in.get(JAVA_INT_UNALIGNED, IN_HEADER + at);
  }

  /** A 64-bit number of its payload. */
  public long u64(int at) {
    return in.get(JAVA_LONG_UNALIGNED, IN_HEADER + at);
  }

  /** A string of its payload that ends with a zero; one char for each byte. */
  public String string(int at) {
    return in.asSlice(0, received).getString(IN_HEADER + at, StandardCharsets.ISO_8859_1);
  }

  /** Bytes of its payload. */
  public MemorySegment data(int at, int length) {
    return in.asSlice(IN_HEADER + at, length);
  }

  /** Returns the buffer for the payload of the answer. */
  public MemorySegment answer() {
    return out.asSlice(OUT_HEADER);
  }

  /** Makes the first bytes of the answer zero. */
  public void clear(int length) {
    out.asSlice(OUT_HEADER, length).fill((byte) 0);
  }

  /** Puts a 32-bit number into the answer. */
  public void put32(int at, int value) {
    out.set(JAVA_INT_UNALIGNED, OUT_HEADER + at, value);
  }

  /** Puts a 64-bit number into the answer. */
  public void put64(int at, long value) {
    out.set(JAVA_LONG_UNALIGNED, OUT_HEADER + at, value);
  }

  /** Puts a 16-bit number into the answer. */
  public void put16(int at, int value) {
    out.set(JAVA_SHORT_UNALIGNED, OUT_HEADER + at, (short) value);
  }

  /** Puts bytes into the answer. */
  public void putBytes(int at, byte[] bytes) {
    MemorySegment.copy(bytes, 0, out, JAVA_BYTE, OUT_HEADER + at, bytes.length);
  }

  /** Returns whether this write comes from the page cache, which holds back pages of maps only. */
  public boolean writesMappedPages() {
    return (u32(20) & WRITE_CACHE) != 0;
  }

  /** Returns a copy of the request, as the kernel has written it. */
  public byte[] bytes() {
    return in.asSlice(0, received).toArray(JAVA_BYTE);
  }

  /** Reads a request that has travelled over a connection: its length, then its {@link #bytes}. */
  public void receive(DataInputStream link) throws IOException {
    int length = link.readInt();
    if (length < IN_HEADER || length > BUFFER) {
      throw new IOException("No request has " + length + " bytes.");
    }
    byte[] bytes = new byte[length];
    link.readFully(bytes);
    in.copyFrom(MemorySegment.ofArray(bytes));
    received = length;
  }
}
