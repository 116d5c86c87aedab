package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;

/**
 * An index at which the log begins, written down: eight bytes and their checksum, replaced as a
 * whole.
 */
record FirstIndexFile(Disk disk, Path path) {

  /** 0 where none was ever written. */
  long read() throws IOException {
    var content = disk.readAll(path);
    if (content == null) {
      return 0;
    }
    var buffer = ByteBuffer.wrap(content);
    if (content.length != 12 || buffer.getInt(8) != Checksums.crc32c(content, 0, 8)) {
      throw new DamagedLogException(
          path + " is damaged: the beginning of the log is not known without it.");
    }
    return buffer.getLong();
  }

  void write(long firstIndex) throws IOException {
    var buffer = ByteBuffer.allocate(12).putLong(firstIndex);
    disk.replace(path, buffer.putInt(Checksums.crc32c(buffer.array(), 0, 8)).array());
  }

  /** Deletes the file, durably. */
  void delete() throws IOException {
    disk.delete(path);
    disk.forceDirectory(Objects.requireNonNull(path.getParent()));
  }
}
