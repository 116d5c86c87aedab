package org.ordeal.scenes;

import java.lang.foreign.Arena;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/** Native memory that a process leaves to the garbage collector. */
public final class MemoryScenes {
  private static final long ARENA_BYTES = 64 << 20;

  private MemoryScenes() {}

  public static Object leaveAnArena() {
    var _ = Arena.ofAuto().allocate(ARENA_BYTES);
    return holdsAnArena();
  }

  /** The JVM frees what this collects once the trial is over. */
  public static Object collect() {
    System.gc();
    return holdsAnArena();
  }

  private static boolean holdsAnArena() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .anyMatch(pool -> pool.getMemoryUsed() >= ARENA_BYTES);
  }
}
