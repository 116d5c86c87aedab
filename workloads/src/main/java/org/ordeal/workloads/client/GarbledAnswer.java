package org.ordeal.workloads.client;

import org.jspecify.annotations.Nullable;

/**
 * An answer of a node that could not be decoded.
 *
 * @param request what was asked, such as "a pull"
 * @param queue key of the queue, or else name of the topic; null if the request names neither
 * @param offset the first offset whose message could not be decoded; null if it is not known
 * @param problem a clause that says what is wrong with the answer
 */
public record GarbledAnswer(
    String node, String request, @Nullable String queue, @Nullable Long offset, String problem) {}
