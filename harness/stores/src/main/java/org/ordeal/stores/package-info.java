/**
 * The check of the files that Apache RocketMQ stores. It never writes to them.
 *
 * <p>The check does not predict a recovery. {@code StoreTrial} starts the named release on an
 * overlay of the store, lets it deliver all timers and delays, and pulls every queue. {@code
 * StoreScan} then reads the log once, and compares each record with its queue entry and with what
 * the broker has served. Without a trial, the scan reports only files that contradict each other,
 * and the verdict is unknown at best.
 *
 * <p>{@code ApacheOracleIT} damages stores of six releases in all modes of replication. If the scan
 * leaves the verdict to the trial, an unchanged broker starts on the store, and a consumer must get
 * all its messages exactly if the check passes. {@code RepairTrialIT} applies the repairs of nine
 * incidents, starts a real broker, and consumes as each group.
 *
 * <p>A plan of repair moves obstacles away, restores file sizes, takes single files from a replica,
 * corrects single queues from the log, and sets back offsets that are beyond their queue.
 *
 * <p>Every run on Apache RocketMQ ends with the scan too, and reports damage as {@code
 * damaged-store}. It needs no trial, since its brokers have just served.
 */
@NullMarked
package org.ordeal.stores;

import org.jspecify.annotations.NullMarked;
