/**
 * The check of the files that Apache RocketMQ stores. It only reads.
 *
 * <p>{@code ApacheOracleIT} damages each file of a store of 4.9.7 and of 5.5.1 in several ways, and
 * lets that release load the result. The check must not pass what the release refuses or hides, and
 * must not fail what it serves whole. {@code RepairTrialIT} applies the repairs of nine incidents,
 * starts a real broker, and consumes as each group.
 */
@NullMarked
package org.ordeal.stores;

import org.jspecify.annotations.NullMarked;
