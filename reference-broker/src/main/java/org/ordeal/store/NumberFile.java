package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

/** A small file beside the log: numbers of eight bytes each, and their CRC-32C. */
record NumberFile(Disk disk, Path path) {
  /** Returns the numbers; none where the file is missing or damaged. */
  long[] read() throws IOException {
    var content = Objects.requireNonNullElse(disk.readAll(path), new byte[0]);
    var buffer = ByteBuffer.wrap(content);
    var crcAt = content.length - Integer.BYTES;
    var intact = crcAt >= 0 && buffer.getInt(crcAt) == Checksums.crc32c(content, 0, crcAt);
    var numbers = new long[intact ? crcAt / Long.BYTES : 0];
    buffer.asLongBuffer().get(numbers);
    return numbers;
  }

  /** Replaces the file durably. On a full disk it stays as it was: no reader depends on news. */
  void replace(long... numbers) throws IOException {
    try {
      disk.replace(path, encode(numbers));
    } catch (IOException e) {
      if (!NoSpaceException.isNoSpace(e)) {
        throw e;
      }
    }
  }

  /** Writes in place, and leaves it to the kernel when the bytes reach the disk. */
  void overwrite(long... numbers) throws IOException {
    try (var file = disk.open(path)) {
      file.write(ByteBuffer.wrap(encode(numbers)), 0);
    }
  }

  /** Empties the file durably, if it exists. This needs no free space. */
  void clear() throws IOException {
    if (disk.exists(path)) {
      try (var file = disk.open(path)) {
        file.truncate(0);
        file.force();
      }
    }
  }

  static byte[] encode(long[] numbers) {
    var buffer = ByteBuffer.allocate(numbers.length * Long.BYTES + Integer.BYTES);
    Arrays.stream(numbers).forEach(buffer::putLong);
    return buffer.putInt(Checksums.crc32c(buffer.array(), 0, buffer.position())).array();
  }
}
