package org.ordeal.faults.disk.volume;

/**
 * Asked before anything is written back by age: a disk that hangs or fails takes nothing then
 * either. Thread-safe.
 */
public interface WriteBackPause {
  WriteBackPause NEVER =
      new WriteBackPause() {
        @Override
        public boolean ofDisk() {
          return false;
        }

        @Override
        public boolean of(Inode file) {
          return false;
        }
      };

  /** Returns whether the disk takes nothing at all: no name, no size, no content. */
  boolean ofDisk();

  /** Returns whether the disk takes no content of this file. */
  boolean of(Inode file);
}
