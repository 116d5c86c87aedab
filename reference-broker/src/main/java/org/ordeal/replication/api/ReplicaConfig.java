package org.ordeal.replication.api;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ordeal.timing.ServerClock;

/**
 * Settings of a replica.
 *
 * @param group the broker group's name
 * @param self this member's id, one of {@code members} or a member that will be added
 * @param members the group's first members; one member is {@code single} mode. An existing log
 *     overrides them
 * @param directory for everything but the commit log ({@code storePathRootDir})
 * @param commitLogDirectory ({@code storePathCommitLog})
 * @param storeHost the store host of messages: this broker's client address
 * @param clock gives store timestamps, and drives checkpoints, flushing and retention
 */
public record ReplicaConfig(
    String group,
    String self,
    List<Member> members,
    Path directory,
    Path commitLogDirectory,
    InetSocketAddress storeHost,
    Storage storage,
    Elections elections,
    ServerClock clock) {

  /**
   * Times of elections.
   *
   * @param timeout a follower whose leader has closed its connection stands for election after so
   *     long, and up to two thirds more; if the connection stays open, after three times as long
   * @param peerWait after a start, a member waits so long for members that may know what it has
   *     forgotten
   */
  public record Elections(Duration timeout, Duration peerWait) {}

  /** RocketMQ's {@code flushDiskType}. */
  public enum Flush {
    /** fsynced on a majority before the acknowledgement. */
    SYNC,
    /**
     * In the page cache of a majority before the acknowledgement; forced by interval and by amount.
     */
    ASYNC
  }

  /**
   * Flushing and retention of the commit log.
   *
   * @param flushInterval for {@code ASYNC}: at least so often is the log forced ({@code
   *     flushIntervalCommitLog})
   * @param flushBytes for {@code ASYNC}: at an interval fewer unforced bytes than this may wait, at
   *     most 10 s
   * @param files sizes at which files are closed
   * @param retention segments older than this are deleted ({@code fileReservedTime})
   * @param forcedDeletionRatio above this share of the disk in use the oldest segments are deleted
   *     also before their time ({@code diskSpaceCleanForciblyRatio}), 0 to 1; more than 1 for never
   * @param diskRefuseRatio above this the sends of producers are refused, 0 to 1
   */
  public record Storage(
      Flush flush,
      Duration flushInterval,
      long flushBytes,
      FileSizes files,
      Duration retention,
      double forcedDeletionRatio,
      double diskRefuseRatio) {}

  /**
   * Sizes at which files are closed. They may change between two starts.
   *
   * @param segmentBytes of the commit log ({@code mappedFileSizeCommitLog})
   * @param queueUnits messages in a file of a queue ({@code mappedFileSizeConsumeQueue} / 20)
   * @param indexEntries keys in a file of the index ({@code maxIndexNum})
   */
  public record FileSizes(long segmentBytes, int queueUnits, int indexEntries) {}

  public ReplicaConfig {
    members = List.copyOf(members);
  }
}
