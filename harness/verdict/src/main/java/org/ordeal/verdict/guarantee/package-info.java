/**
 * Guarantees of acknowledgements, and the anomalies that violate no guarantee.
 *
 * <p>{@link org.ordeal.verdict.guarantee.AckQuorum} is the table of guarantees, and {@link
 * org.ordeal.verdict.guarantee.Waiver} the table of waivers. "Keeps" is a guarantee: one lost
 * acknowledged message is a failure. "May lose" waives what a fault was measured to take, and no
 * more. Such a cell serves as a positive control: a harness that never sees a loss there proves
 * nothing elsewhere.
 *
 * <p>{@link org.ordeal.verdict.Assessment} turns the violations and the gaps into the one verdict.
 *
 * <p>Offsets, pops and topics are in no log. Their loss is waived only after a disk dropped data or
 * the master changed, and at an age of at most 40 s. That age grows with the flush interval and
 * with earlier stalled syncs, and has no bound after damage or the loss of a disk. A missing retry
 * is waived only together with a lost message before it in the log. No fault explains a message
 * that is stored and not served, nor {@code offset-gap}, {@code divergence}, {@code duplicate},
 * {@code unexpected} or {@code aborted-read}.
 */
@NullMarked
package org.ordeal.verdict.guarantee;

import org.jspecify.annotations.NullMarked;
