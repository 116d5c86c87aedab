package org.ordeal.replication.api;

/** Offset of a group in a queue: {@code offset} is the next one that it wants. */
public record ConsumerOffset(String group, String topic, int queueId, long offset) {}
