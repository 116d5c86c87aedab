/**
 * The check of the files that Apache RocketMQ stores. It only reads.
 *
 * <p>{@code ApacheOracleIT} damages each file of a store of 4.9.7 and of 5.5.1 in several ways, and
 * lets that release load the result. The check must not pass what the release refuses or hides, and
 * must not fail what it serves whole. {@code RepairTrialIT} applies the repairs of nine incidents,
 * starts a real broker, and consumes as each group.
 *
 * <p>The file {@code abort} marks a crash, so the next start rebuilds the newest queue entries from
 * the log. The check therefore accepts missing entries that are newer than the last entry of every
 * queue, if the recovery reaches their part of the log. Other missing entries, and torn or wrong
 * entries, are still damage.
 *
 * <p>A plan of repair moves obstacles away, restores file sizes, takes single files from a replica,
 * corrects single queues from the log, and sets back offsets that are beyond their queue.
 *
 * <p>Every run on Apache RocketMQ ends with this check too, and reports damage as {@code
 * damaged-store}.
 */
@NullMarked
package org.ordeal.stores;

import org.jspecify.annotations.NullMarked;
