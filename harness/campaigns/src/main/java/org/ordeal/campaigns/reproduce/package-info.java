/**
 * Shrinks a failed run to a small schedule that fails again, and measures how often.
 *
 * <p>{@link org.ordeal.campaigns.reproduce.Reproducer} searches; it knows runs only as {@link
 * org.ordeal.campaigns.reproduce.Reproducer.CandidateRunner}. {@link
 * org.ordeal.campaigns.reproduce.CandidateRuns} turns candidates into jobs, whose results a journal
 * keeps, so that an interrupted search continues.
 *
 * <p>A failure of a cluster depends on chance. So the search measures its frequency, and each
 * decision rests on as many runs as this frequency demands.
 */
@NullMarked
package org.ordeal.campaigns.reproduce;

import org.jspecify.annotations.NullMarked;
