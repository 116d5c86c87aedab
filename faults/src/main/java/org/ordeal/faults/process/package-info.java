/**
 * Faults of processes: a node ends without warning, freezes, or is restarted in order.
 *
 * <p>Evidence is what the operating system says of the node's process: its state in {@code /proc},
 * and its exit code once it is gone. A node counts as back when it accepts connections on every
 * port that it serves.
 *
 * <p>{@code kill} sends SIGKILL. Writes survive in the page cache, so a kill cannot tell the flush
 * modes apart. {@code pause} sends SIGSTOP: connections stay open, and a former master may go on as
 * the master. {@code restart} sends SIGTERM, and SIGKILL after 30 s. {@code throttle} sets the
 * quota of a control group; without root, it stops the process 20 times a second.
 *
 * <p>A {@code transfer} has acted if its target leads afterwards. {@code new-address} moves a
 * node's proxies, and rewrites the hosts files of its peers.
 */
@NullMarked
package org.ordeal.faults.process;

import org.jspecify.annotations.NullMarked;
