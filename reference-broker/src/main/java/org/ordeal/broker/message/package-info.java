/** Messages in RocketMQ's encoding, their properties, and the filters of subscriptions. */
@NullMarked
package org.ordeal.broker.message;

import org.jspecify.annotations.NullMarked;
