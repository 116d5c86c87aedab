/** Handlers for pulls, pops, acknowledgements, offsets, queue locks and heartbeats. */
@NullMarked
package org.ordeal.broker.consume;

import org.jspecify.annotations.NullMarked;
