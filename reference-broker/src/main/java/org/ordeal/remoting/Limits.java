package org.ordeal.remoting;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Limits of a remoting endpoint.
 *
 * @param maxFrameBytes largest length field of a frame; RocketMQ's is 16 MiB
 * @param maxHeaderBytes largest header in a frame
 * @param maxConnections connections that a server holds; one more is closed at once
 * @param partialFrameBytes sum over all connections of the lengths of large frames that are being
 *     received; a connection that would exceed it is not read until others have finished; at least
 *     {@code maxFrameBytes}
 * @param frameTime a frame that began to arrive must be complete after this
 * @param idleTime a connection without a byte in either direction is closed after this
 * @param stallTime a peer that does not read what waits for it is closed after this
 * @param maxWaitingBytes bytes waiting for one peer, above which its requests are no longer read
 */
public record Limits(
    int maxFrameBytes,
    int maxHeaderBytes,
    int maxConnections,
    int partialFrameBytes,
    Duration frameTime,
    Duration idleTime,
    Duration stallTime,
    int maxWaitingBytes) {

  private static final int STORE_FILES = 1280;

  /** Limits of a broker or NameServer on a small heap. */
  public static final Limits DEFAULT =
      new Limits(
          16 << 20,
          1 << 20,
          connectionLimit(),
          48 << 20,
          Duration.ofSeconds(30),
          Duration.ofSeconds(120),
          Duration.ofSeconds(30),
          1 << 20);

  /** Leaves the store its file descriptors, and allows one connection for each 16 KiB of heap. */
  private static int connectionLimit() {
    var byHeap = Runtime.getRuntime().maxMemory() >> 14;
    try {
      var limit =
          Pattern.compile("open files +(\\d+)")
              .matcher(Files.readString(Path.of("/proc/self/limits")));
      var files = limit.find() ? Long.parseLong(limit.group(1)) : Long.MAX_VALUE;
      return (int) Math.min(byHeap, Math.max(files / 4, files - STORE_FILES));
    } catch (IOException notLinux) {
      return (int) byHeap;
    }
  }

  public Limits withIdleTime(Duration time) {
    return new Limits(
        maxFrameBytes,
        maxHeaderBytes,
        maxConnections,
        partialFrameBytes,
        frameTime,
        time,
        stallTime,
        maxWaitingBytes);
  }
}
