package org.ordeal.replication.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Outcome of a change that is not a message. */
public sealed interface CommandOutcome {

  /** Committed, and applied on this member. */
  record Done() implements CommandOutcome {}

  /**
   * Certainly without effect, now and for ever.
   *
   * @param reason text for the client
   */
  record Refused(AppendOutcome.Cause cause, String reason) implements CommandOutcome {}

  /**
   * May take effect, now or later, or never.
   *
   * @param reason text for the client
   */
  record Unknown(String reason) implements CommandOutcome {}

  /** Makes changes one after another, until one is not done; returns the last outcome. */
  static <T> CompletableFuture<CommandOutcome> inTurn(
      List<T> each, Function<T, CompletableFuture<CommandOutcome>> change) {
    var all = CompletableFuture.<CommandOutcome>completedFuture(new Done());
    for (var one : each) {
      all =
          all.thenCompose(
              before ->
                  before instanceof Done
                      ? change.apply(one)
                      : CompletableFuture.completedFuture(before));
    }
    return all;
  }
}
