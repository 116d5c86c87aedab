package org.ordeal.history.typed;

import org.ordeal.history.Operation;

/**
 * The two events of an operation, and their positions in the history. Immutable.
 *
 * @param completion the invocation again if the operation never completed, and for the nemesis
 */
public record OpSpan(Operation invocation, int invokedAt, Operation completion, int completedAt) {}
