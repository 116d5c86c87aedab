package org.ordeal.replication.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Outcome of an append of messages or of a change: stored, certainly not stored, or not known. */
public sealed interface AppendOutcome {

  /** A change without messages is committed, and applied on this member. */
  AppendOutcome DONE = new Appended(List.of(), 0);

  /**
   * Durable as the flush mode guarantees, and readable on this member.
   *
   * @param messages one for each message of the append, in its order
   * @param storeTimestampMillis milliseconds since 1970 by the leader's clock, the same for all of
   *     them
   */
  record Appended(List<Position> messages, long storeTimestampMillis) implements AppendOutcome {
    public Appended {
      messages = List.copyOf(messages);
    }
  }

  /**
   * Certainly in no log, now and for ever: a retry cannot make a duplicate.
   *
   * @param reason text for the client
   */
  record NotStored(Cause cause, String reason) implements AppendOutcome {}

  /**
   * May be stored, now or later, or never. No client must be able to take it for "not stored".
   *
   * @param reason text for the client
   */
  record Unknown(String reason) implements AppendOutcome {}

  /** Position of a stored message. */
  record Position(int queueId, long queueOffset, long commitLogOffset, int encodedBytes) {}

  /** Reason why nothing was stored. */
  enum Cause {
    /** Another member leads, or none: ask elsewhere. */
    NOT_LEADER,
    /** Too much is in flight: try again later. */
    BUSY,
    /** A limit of size or name is exceeded. */
    ILLEGAL,
    /** The disk is full beyond its limit: reads go on. */
    DISK_FULL,
    /** The store has failed or was closed: this node takes no writes until it is restarted. */
    UNAVAILABLE
  }

  /** Makes changes one after another, until one is not done; returns the last outcome. */
  static <T> CompletableFuture<AppendOutcome> inTurn(
      List<T> each, Function<T, CompletableFuture<AppendOutcome>> change) {
    var all = CompletableFuture.completedFuture(DONE);
    for (var one : each) {
      all =
          all.thenCompose(
              before ->
                  before instanceof Appended
                      ? change.apply(one)
                      : CompletableFuture.completedFuture(before));
    }
    return all;
  }
}
