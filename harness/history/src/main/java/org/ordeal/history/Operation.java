package org.ordeal.history;

import org.jspecify.annotations.Nullable;

/**
 * One event of a history: the invocation or the completion of something that a process did.
 *
 * <p>Immutable. Values are plain data: {@code null}, {@link Boolean}, {@link Long}, {@link Double},
 * {@link String}, {@link java.util.List} and {@link java.util.Map} of these.
 *
 * @param index position in the history, from 0, increasing
 * @param time nanoseconds since the start of the run, never decreasing
 * @param process the client process, from 0, or {@link #NEMESIS}
 * @param type invocation or kind of completion
 * @param f name of the operation, such as {@code send}
 * @param value argument or result; its shape is the model's
 * @param key the object that the operation addresses, such as {@code topic-queue}
 * @param node the node that was addressed or that answered, where known
 * @param error why a {@code fail} or {@code info} is one
 */
public record Operation(
    long index,
    long time,
    int process,
    OperationType type,
    String f,
    @Nullable Object value,
    @Nullable String key,
    @Nullable String node,
    @Nullable String error) {

  /** The process number of the fault runner, written {@code "nemesis"} in files. */
  public static final int NEMESIS = -1;

  /** Returns whether the fault runner, not a client, did this. */
  public boolean byNemesis() {
    return process == NEMESIS;
  }

  /** Returns the same event with another name of its node. */
  public Operation withNode(String name) {
    return new Operation(index, time, process, type, f, value, key, name, error);
  }

  /** Returns the same event with another value. */
  public Operation withValue(@Nullable Object other) {
    return new Operation(index, time, process, type, f, other, key, node, error);
  }

  /** Returns this operation on another object. */
  public Operation withKey(String other) {
    return new Operation(index, time, process, type, f, value, other, node, error);
  }

  /** Returns this operation with another type. */
  public Operation withType(OperationType other) {
    return new Operation(index, time, process, other, f, value, key, node, error);
  }

  /** Returns the same event by another process, at another time. */
  public Operation by(int other, long nanos) {
    return new Operation(index, nanos, other, type, f, value, key, node, error);
  }

  /** Returns the same event at another position. */
  public Operation withIndex(long other) {
    return new Operation(other, time, process, type, f, value, key, node, error);
  }
}
