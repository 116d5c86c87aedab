/**
 * The raw client of RocketMQ's remoting protocol, and the questions that the harness asks with it.
 */
@NullMarked
package org.ordeal.cluster.wire;

import org.jspecify.annotations.NullMarked;
