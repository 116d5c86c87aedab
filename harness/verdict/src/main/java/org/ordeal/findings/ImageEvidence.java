package org.ordeal.findings;

import java.util.List;
import org.ordeal.history.anomaly.LostWrite;

/**
 * The facts of a crash image by which its failure is recognised.
 *
 * @param lacks the kinds of write that it lacks: {@code page:CLASS} or {@code metadata:CLASS}, with
 *     a class of files such as {@code commit-log}
 * @param writes its first lost writes
 * @param emptyFiles its files of length 0, relative to the store
 */
public record ImageEvidence(List<String> lacks, List<LostWrite> writes, List<String> emptyFiles) {}
