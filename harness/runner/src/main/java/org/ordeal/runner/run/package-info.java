/**
 * The run itself: a plan, a cluster, load and faults, the verdict.
 *
 * <p>A run goes through stages, each of which leaves its files before the next begins, so that a
 * crash leaves what is known: <em>plan</em>, <em>start</em>, <em>load and faults</em>,
 * <em>heal</em>, <em>final read</em>, <em>check</em>, <em>report</em>.
 *
 * <p>The harness itself sends no messages: clients are nodes of the cluster, as brokers are.
 */
@NullMarked
package org.ordeal.runner.run;

import org.jspecify.annotations.NullMarked;
