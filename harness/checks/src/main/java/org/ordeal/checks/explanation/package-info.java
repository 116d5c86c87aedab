/**
 * Explanations of anomalies by the faults of a history.
 *
 * <p>A check finds anomalies and knows no guarantee. For each occurrence it asks the {@link
 * org.ordeal.checks.explanation.FaultTimeline} which faults can have caused it, and reports them
 * with the result. Whoever knows what the configuration guarantees to survive waives these and
 * nothing else: an occurrence without an explanation is a failure everywhere.
 *
 * <p>The {@link org.ordeal.history.FaultTraits} in a fault's events say what it can take.
 */
@NullMarked
package org.ordeal.checks.explanation;

import org.jspecify.annotations.NullMarked;
