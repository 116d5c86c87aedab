/**
 * The broker: requests of RocketMQ's clients and tools, served from a {@link
 * org.ordeal.replication.api.Replica}.
 *
 * <p>A request goes {@link org.ordeal.broker.Broker} → a handler of the packages {@code send},
 * {@code consume} or {@code admin} → the replica, and its answer back over the connection it came
 * from. Handlers that read files run on a few reading threads; everything else runs on the event
 * loops and never blocks.
 *
 * <p><b>Who serves what.</b> The leader of the group is broker 0 of its name, each follower is its
 * number + 1; both change with each election and are told to the NameServers at once. Writes,
 * consumer offsets, locks and everything else that must not be old are served by the leader only,
 * and only after it has confirmed that it leads <em>now</em> ({@link
 * org.ordeal.replication.api.Replica#readBarrier()}). Messages are served by each member, since
 * what is found there is committed and never changes; that there is <em>nothing</em> to be found is
 * said by a leader only after such a confirmation, because a deposed leader does not know the log's
 * end.
 *
 * <p><b>What an answer to a write proves.</b>
 *
 * <table>
 * <caption>Answers to 10, 310, 320, 36 and 37, and to changes of topics, groups and offsets</caption>
 * <tr><th>code</th><th>remark begins</th><th>meaning</th></tr>
 * <tr><td>0 SUCCESS</td><td></td><td>stored as the flush mode guarantees</td></tr>
 * <tr><td>1 SYSTEM_ERROR</td><td>{@code [OUTCOME_UNKNOWN]}</td><td>may be stored, now or later, or
 * never: leadership was lost, or the node failed, with the entry in flight</td></tr>
 * <tr><td>1 SYSTEM_ERROR</td><td>{@code [NOT_STORED]}</td><td>certainly not stored: the message
 * cannot be read</td></tr>
 * <tr><td>2 SYSTEM_BUSY</td><td>{@code [NOT_STORED]}</td><td>certainly not stored: too much is in
 * flight</td></tr>
 * <tr><td>13 MESSAGE_ILLEGAL</td><td>{@code [NOT_STORED]}</td><td>certainly not stored: a limit is
 * exceeded, or a feature is asked for that is not served</td></tr>
 * <tr><td>14 SERVICE_NOT_AVAILABLE</td><td>{@code [NOT_STORED]}</td><td>certainly not stored: not
 * the leader, disk full, or the store has failed</td></tr>
 * <tr><td>16 NO_PERMISSION, 17 TOPIC_NOT_EXIST, 26 SUBSCRIPTION_GROUP_NOT_EXIST, 29
 * INVALID_PARAMETER</td><td>{@code [NOT_STORED]}</td><td>certainly not stored: refused before
 * anything was tried</td></tr>
 * <tr><td>connection closed, no answer</td><td></td><td>open</td></tr>
 * </table>
 *
 * <p>The weaker acknowledgements 10, 11 and 12 (FLUSH_DISK_TIMEOUT, SLAVE_NOT_AVAILABLE,
 * FLUSH_SLAVE_TIMEOUT) are never given.
 *
 * <p><b>Limits.</b> Everything that clients can grow has a limit. These are the values with the
 * default heap of 256 MiB, each with what happens beyond it:
 *
 * <ul>
 *   <li>Large frames that are incomplete: 48 MiB. The connection is not read.
 *   <li>Requests without an answer: a quarter of the heap. Code 2; from half of that limit, pulls
 *       and pops do not wait.
 *   <li>Unsent answers and small incomplete frames: a quarter of the heap. The connection is
 *       closed; from half of that limit, pulls are told to retry.
 *   <li>Topics, groups, offsets and locks: an eighth of the heap, about 130,000 offsets. Code 2.
 *   <li>Queues with messages: about 32,000, and 8,192 in one topic. Refused; a delayed message for
 *       an empty queue waits, with all behind it, until a topic is deleted.
 *   <li>Clients and subscriptions: a sixteenth of the heap. Code 2.
 *   <li>Timed and invisible messages: 1,000,000. Open transactions: 100,000. Code 2.
 *   <li>A JSON body: 500,000 tokens. Acks in one request: 16,384. Messages in a batch: 10,000.
 *       Refused.
 *   <li>Answers of clients to one request 223: 2 MiB. Queues in an answer to request 400: 4 MiB.
 *       Code 1.
 *   <li>Brokers and their topics in a NameServer: an eighth of its heap. Code 2; known brokers can
 *       renew their registration.
 *   <li>Keys and values in a NameServer: 1 MiB. An unpacked registration: 16 MiB. Refused.
 * </ul>
 *
 * <p>The indexes take about 1 MiB of heap for each GiB of log, and 1 MiB for 20 million keys.
 */
@NullMarked
package org.ordeal.broker;

import org.jspecify.annotations.NullMarked;
