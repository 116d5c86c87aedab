/**
 * The client's part of the workload {@code application} and of its presets. It decides what to do
 * and records it; a {@link org.ordeal.workloads.application.ClientLibrary} talks to the cluster.
 *
 * <p>Even seeds leave about a third of the features out, since one feature can hide the bug of
 * another. Features take turns, so that each has work pending when a fault comes. A transition
 * counts for a feature only if the feature had work pending. The clients of each feature do this:
 *
 * <ul>
 *   <li>{@code sends}, {@code batches}: send 1 to 16 messages at once.
 *   <li>{@code delay-levels}, {@code timers}, {@code recalls}: delay by up to 10 s; recall a timer.
 *   <li>{@code transactions}: commit, roll back, or wait until the broker asks.
 *   <li>{@code fifo}, {@code fifo-pop}: consume or pop in order, while members come and go.
 *   <li>{@code pop}, {@code invisible-time}: acknowledge, hide for longer, or let a message come
 *       again.
 *   <li>{@code push}, {@code retries}: fail on some messages once, and on others until they are
 *       dead letters.
 *   <li>{@code tag-filters}, {@code sql-filters}: subscribe to a part.
 *   <li>{@code lite-pull}, {@code push-pop}: poll a backlog; pop the queues that the broker
 *       assigns.
 *   <li>{@code rebalancing}, {@code start-at-end}, {@code resets}: join and leave; join late; go 4
 *       s back.
 *   <li>{@code offsets}: commit each offset, and start again from it.
 *   <li>{@code churn}: create, change and delete topics and groups.
 *   <li>{@code limits}: send the largest, unusual and invalid messages.
 *   <li>{@code backlog} (on request): leave early, and get the rest at the end.
 * </ul>
 */
@NullMarked
package org.ordeal.workloads.application;

import org.jspecify.annotations.NullMarked;
