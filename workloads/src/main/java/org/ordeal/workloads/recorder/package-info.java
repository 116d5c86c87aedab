/**
 * The operation log of a client node, and the merge of all of them into one history.
 *
 * <p>Recording must not lose what a client did. So each event is one {@code write} of a line to
 * {@code operations.<life>.jsonl} in the node's directory. It is in the page cache at once and
 * survives {@code kill -9} of the client node; the machine itself is not expected to crash. A node
 * that is restarted begins a new file and leaves the old files alone.
 *
 * <p>A kill can cut off the last line. That was an invocation that had not been sent, or a
 * completion that is lost and leaves its operation open: both are safe.
 */
@NullMarked
package org.ordeal.workloads.recorder;

import org.jspecify.annotations.NullMarked;
