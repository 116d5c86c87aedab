/**
 * Faults of storage: what fault disks can do to nodes, as the plan names it.
 *
 * <p>A broker's disk is called as the broker. Most faults are toxics that stay active until they
 * are healed; {@code power-loss} cuts the disks in one instant and kills their brokers, and healing
 * starts these again on what is left.
 *
 * <p>A Raft group hides the loss of one member's data. So {@code ordeal matrix} lets a second
 * member fall behind, and pauses the third during the next election.
 *
 * <p>{@code disk-stall} and {@code disk-slow} delay the sync of a memory map, but not its pages: a
 * process that waits for a page cannot be killed. {@code disk-link} sends each read, write and sync
 * over TCP through Toxiproxy, so that a toxic becomes a disk fault.
 */
@NullMarked
package org.ordeal.faults.storage;

import org.jspecify.annotations.NullMarked;
