/**
 * Shrinks a failed run to a small schedule that fails again, and measures how often.
 *
 * <p>{@link org.ordeal.campaigns.reproduce.Reproducer} searches; it knows runs only as {@link
 * org.ordeal.campaigns.reproduce.Reproducer.Trial}. {@link
 * org.ordeal.campaigns.reproduce.RecordedTrials} keeps the result of each run, so that an
 * interrupted search continues, and {@link org.ordeal.campaigns.reproduce.ClusterTrials} runs
 * clusters.
 *
 * <p>A failure of a cluster depends on chance. So the search measures its frequency, and each
 * decision rests on as many runs as this frequency demands.
 */
@NullMarked
package org.ordeal.campaigns.reproduce;

import org.jspecify.annotations.NullMarked;
