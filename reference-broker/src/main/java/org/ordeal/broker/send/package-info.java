/** Handlers for sends, replies, recalls, and messages that a consumer sends back. */
@NullMarked
package org.ordeal.broker.send;

import org.jspecify.annotations.NullMarked;
