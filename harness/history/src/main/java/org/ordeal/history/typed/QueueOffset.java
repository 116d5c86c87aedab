package org.ordeal.history.typed;

/** The place of a message: the key of a queue, and an offset in it. */
public record QueueOffset(String queue, long offset) {}
