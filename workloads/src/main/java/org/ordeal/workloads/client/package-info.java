/**
 * The client node: a JVM that puts load on a broker with the unmodified Apache client.
 *
 * <p>{@link org.ordeal.workloads.ClientMain} reads its configuration ({@code -c FILE}), opens the
 * operation log, writes the address of its control port into {@code control.address} in its
 * directory and then does what the harness asks: create topics, load, stop, final read. It must be
 * free to die at any moment, because it is a target for faults as well: whatever it has recorded is
 * in the page cache, not in its heap, and an operation is recorded as invoked before its first byte
 * is sent.
 *
 * <p>This package and {@code org.ordeal.workloads.recorder} are all that a client node loads of
 * Ordeal besides the records of {@code org.ordeal.history} and the workloads themselves, so that
 * the same client node runs on any version of the Apache client whose jars the harness puts on its
 * class path.
 *
 * <p><b>Clients.</b> Producers do not retry, and update their routes every second. Every fourth
 * send waits longer than the broker's own timeouts, so that the history has the broker's answer to
 * a timeout. Messages follow from the seed. Readers compare body, tag, keys, flag and properties.
 *
 * <p><b>The load is open.</b> Each operation is due at a fixed time, from which its latency counts.
 * Each queue has its own senders, so a blocked queue delays no other. An operation that is 10 s
 * overdue is skipped.
 *
 * <p><b>The final read.</b> Each group acknowledges a probe, so that all earlier entries are
 * decided. When its nodes agree on the ends of the queues, every queue is read from every node, by
 * offset and by tag. A message counts as missing only if a queue was read to its end.
 */
@NullMarked
package org.ordeal.workloads.client;

import org.jspecify.annotations.NullMarked;
