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
 */
@NullMarked
package org.ordeal.verdict.guarantee;

import org.jspecify.annotations.NullMarked;
