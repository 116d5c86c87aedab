/** Raw client of RocketMQ's remoting protocol. */
@NullMarked
package org.ordeal.cluster.wire;

import org.jspecify.annotations.NullMarked;
