package org.ordeal.checks.log;

import org.jspecify.annotations.Nullable;

/**
 * An operation that proves how far a queue reaches, linked to the latest one before it that proves
 * more. So the latest proof of more than a given end is found by walking from the newest; an older
 * one that proves less than a newer says nothing and is dropped.
 *
 * @param end one past the highest offset that is proved to exist
 * @param invokedAt position of the operation's invocation
 * @param position position of its completion
 * @param before the latest earlier proof of a larger end
 * @param depth number of proofs in the chain
 */
record EndProof(long end, int invokedAt, int position, @Nullable EndProof before, int depth) {

  /** Ends that went back this often, each below the last, have been reported often enough. */
  private static final int MAX_PROOFS = 100;

  /** Returns the chain with a further proof. */
  static @Nullable EndProof add(@Nullable EndProof chain, long end, int invokedAt, int position) {
    EndProof rest = beyond(chain, end);
    if (end <= 0 || (rest != null && rest.depth >= MAX_PROOFS)) {
      return rest;
    }
    return new EndProof(end, invokedAt, position, rest, rest == null ? 1 : rest.depth + 1);
  }

  /** Returns the latest proof that a queue reaches beyond an end; null where there is none. */
  static @Nullable EndProof beyond(@Nullable EndProof chain, long end) {
    EndProof proof = chain;
    while (proof != null && proof.end <= end) {
      proof = proof.before;
    }
    return proof;
  }
}
