package org.ordeal.faults.disk.trace;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MetadataMode;

/**
 * One successful operation on a disk, as it is recorded. Inodes are numbers, names have one char
 * for each byte, offsets and lengths are bytes.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "operation")
public sealed interface Operation {

  /** The rules of the disk; first in a record. Operations that rebuild its store follow. */
  record Mount(MetadataMode metadata, boolean flushOnReplace) implements Operation {}

  /** The store is rebuilt and durable; what follows has really happened. */
  record Begin() implements Operation {}

  /** The record was ended on request, before it reached its limit. */
  record End() implements Operation {}

  /** A note of the harness. */
  record Mark(String label) implements Operation {}

  /** A new file, directory or other node. */
  record Make(long directory, String name, long inode, int mode, @Nullable String target)
      implements Operation {}

  /** A further name of a file. */
  record Link(long directory, String name, long inode) implements Operation {}

  /** The removal of a name. */
  record Remove(long directory, String name, boolean isDirectory) implements Operation {}

  /** See {@code renameat2(2)}. */
  record Rename(long from, String fromName, long to, String toName, int flags)
      implements Operation {}

  /** A write; {@code bytes} is empty if all are zero. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Write(long inode, long offset, int length, byte[] bytes) implements Operation {}

  /** A change of the size or, with null, of other attributes. */
  record SetAttributes(long inode, @Nullable Long size) implements Operation {}

  /** See {@code fallocate(2)}. */
  record Allocate(long inode, int mode, long offset, long length) implements Operation {}

  /** The first close of a file that was truncated to nothing. */
  record Close(long inode) implements Operation {}

  /** Nothing can reach an inode any more. */
  record Forget(long inode) implements Operation {}

  /** {@code fsync} or {@code fdatasync}. */
  record Sync(long inode, boolean dataOnly) implements Operation {}

  /** A sync that failed and dropped its pages. */
  record FailedSync(long inode) implements Operation {}

  /** A sync of the whole disk. */
  record SyncAll() implements Operation {}

  /** A commit of the metadata by age. */
  record AgedCommit() implements Operation {}

  /** The write-back of one chunk by age or under pressure. */
  record WriteBack(long inode, long chunk) implements Operation {}
}
