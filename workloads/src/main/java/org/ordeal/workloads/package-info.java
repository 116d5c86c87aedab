/**
 * Workloads: traffic of clients, and the checks that must hold afterwards.
 *
 * <p>A <em>workload</em> is a kind of traffic with a guarantee attached: {@code durability} sends
 * unique messages and reads every queue to its end, {@code log} treats each queue as a log that
 * ought to be linearizable. {@link org.ordeal.workloads.Workload} describes one; implementations
 * are found by {@link java.util.ServiceLoader}, so that one can be added from another jar.
 *
 * <p>The harness never speaks RocketMQ itself. Traffic comes from <em>client nodes</em>: JVMs of
 * their own that run {@code org.ordeal.workloads.ClientMain} with the unmodified Apache client, so
 * that faults can hit a client as well and so that any version of the client can be put to the
 * test. The parts, from outside to inside:
 *
 * <ul>
 *   <li>{@code org.ordeal.workloads.control}: the requests that the harness sends to a client node
 *       (set up, load, stop, final read) and the answers, as JSON lines over one connection;
 *   <li>{@code org.ordeal.workloads.client}: the client node: it carries out those requests with
 *       the Apache client;
 *   <li>{@code org.ordeal.workloads.recorder}: the binary log that each client node appends its
 *       operations to, and the merge of these logs into one history.
 * </ul>
 *
 * <p>{@code linearizability} asks only the master that the NameServers name. Apache RocketMQ does
 * not guarantee such reads, so its stale reads are waived. {@code register} sends one operation in
 * ten to the previous master. Apache RocketMQ stores offsets only every few seconds, so an offset
 * may go back after a fail-over. {@code acknowledgements} holds the fewest copies that block an
 * acknowledgement, so a count that is off by one shows. Its short holds find a missing wait, and
 * its long holds find a timeout that counts as success.
 */
@NullMarked
package org.ordeal.workloads;

import org.jspecify.annotations.NullMarked;
