package org.ordeal.store;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Checksums of the store's files and of RocketMQ's bodies. Thread-safe. */
public final class Checksums {
  private Checksums() {}

  /** Returns the CRC-32C of {@code length} bytes from index {@code start}. */
  public static int crc32c(byte[] bytes, int start, int length) {
    var crc = new CRC32C();
    crc.update(bytes, start, length);
    return (int) crc.getValue();
  }

  /** Returns RocketMQ's checksum of a body: the CRC-32 without its sign bit. */
  public static int bodyCrc(byte[] body) {
    var crc = new CRC32();
    crc.update(body);
    return (int) crc.getValue() & 0x7FFFFFFF;
  }
}
