/**
 * Messages that the broker holds back: by delay level, until a time, or in a transaction.
 *
 * <p>A message with a delay level lies in the queue of its level in {@code SCHEDULE_TOPIC_XXXX}
 * until the leader delivers it ({@link DelayedDelivery}); a message given back by a consumer takes
 * the same way to {@code %RETRY%group}, or goes to {@code %DLQ%group} when its tries are used up. A
 * message with an exact time waits in {@code rmq_sys_wheel_timer} ({@link TimedDelivery}), and so
 * does a pointer to each message that a pop consumer has and has not acknowledged ({@link
 * PopReceipt}).
 */
@NullMarked
package org.ordeal.broker.delay;

import org.jspecify.annotations.NullMarked;
