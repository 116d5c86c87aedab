/**
 * The run itself: a plan, a cluster, load and faults, the verdict.
 *
 * <p>A run goes through stages, each of which leaves its files before the next begins, so that a
 * crash leaves what is known: <em>plan</em>, <em>start</em>, <em>load and faults</em>,
 * <em>heal</em>, <em>final read</em>, <em>check</em>, <em>report</em>.
 *
 * <p>The harness itself sends no messages: clients are nodes of the cluster, as brokers are.
 *
 * <p>After each round, the run waits until every node serves, the replicas agree, and each feature
 * has worked on each queue. After the last round, it waits until every message has come or nothing
 * moves. A wait ends after {@code --recovery}, and grows up to five times while the cluster makes
 * progress.
 *
 * <p>A run with consumers then idles until the brokers' own flush intervals have passed, and
 * compares the offsets of all replicas. Last comes the <em>closing restart</em>: all brokers are
 * killed, started and read again.
 */
@NullMarked
package org.ordeal.runner.run;

import org.jspecify.annotations.NullMarked;
