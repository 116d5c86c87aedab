package org.ordeal.history.anomaly;

import java.util.List;

/**
 * The differences between a crash image and the store before the crash.
 *
 * @param lacks the kinds of write that it lacks: {@code page:CLASS} or {@code metadata:CLASS}, with
 *     a class of files such as {@code commit-log}
 * @param writes its first lost writes
 * @param emptyFiles its files of length 0, relative to the store
 */
public record ImageEvidence(List<String> lacks, List<LostWrite> writes, List<String> emptyFiles) {}
