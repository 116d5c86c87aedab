package org.ordeal.reports.summary;

import org.ordeal.reports.summary.SummaryRow.RowStatus;

/**
 * One of the questions that a {@link Summary} answers at its top, such as whether a build is worse
 * than its baseline. An answer does not change the verdict: a build may pass with a broken
 * guarantee that its baseline breaks too. Immutable.
 *
 * @param text the answer, in a sentence or two
 */
public record SummaryAnswer(String question, RowStatus status, String text) {}
