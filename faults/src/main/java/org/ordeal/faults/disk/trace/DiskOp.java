package org.ordeal.faults.disk.trace;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MetadataMode;

/**
 * One successful operation on a disk, as it is recorded. Inodes are numbers, names have one char
 * for each byte, offsets and lengths are bytes.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "operation")
public sealed interface DiskOp {

  /** The rules of the disk; first in a record. Operations that rebuild its store follow. */
  record Mount(MetadataMode metadata, boolean flushOnReplace) implements DiskOp {}

  /** The store is rebuilt and durable; what follows has really happened. */
  record Begin() implements DiskOp {}

  /** The record was ended on request, before it reached its limit. */
  record End() implements DiskOp {}

  /** A note of the harness. */
  record Mark(String label) implements DiskOp {}

  /** A new file, directory or other node. */
  record Make(long directory, String name, long inode, int mode, @Nullable String target)
      implements DiskOp {}

  /** A further name of a file. */
  record Link(long directory, String name, long inode) implements DiskOp {}

  /** The removal of a name. */
  record Remove(long directory, String name, boolean isDirectory) implements DiskOp {}

  /** See {@code renameat2(2)}. */
  record Rename(long from, String fromName, long to, String toName, int flags) implements DiskOp {}

  /** A write; {@code bytes} is empty if all are zero. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Write(long inode, long offset, int length, byte[] bytes) implements DiskOp {}

  /** A change of the size or, with null, of other attributes. */
  record SetAttributes(long inode, @Nullable Long size) implements DiskOp {}

  /** See {@code fallocate(2)}. */
  record Allocate(long inode, int mode, long offset, long length) implements DiskOp {}

  /** The first close of a file that was truncated to nothing. */
  record Close(long inode) implements DiskOp {}

  /** Nothing can reach an inode any more. */
  record Forget(long inode) implements DiskOp {}

  /** {@code fsync} or {@code fdatasync}. */
  record Sync(long inode, boolean dataOnly) implements DiskOp {}

  /** A sync that failed and dropped its pages. */
  record FailedSync(long inode) implements DiskOp {}

  /** A sync of the whole disk. */
  record SyncAll() implements DiskOp {}

  /** A commit of the metadata by age. */
  record AgedCommit() implements DiskOp {}

  /** The write-back of one chunk by age or under pressure. */
  record WriteBack(long inode, long chunk) implements DiskOp {}
}
