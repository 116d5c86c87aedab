/**
 * Commands of RocketMQ's remoting protocol: codes, headers and bodies. {@link org.ordeal.remoting}
 * shows the frame and carries it.
 */
@NullMarked
package org.ordeal.remoting.protocol;

import org.jspecify.annotations.NullMarked;
