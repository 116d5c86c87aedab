/**
 * The live page: watches a running cluster and shows it in a browser, and lets people break it.
 *
 * <pre>
 *   RunningCluster -> RoleHistory, StoredQueues, PageClient, ManualFaults
 *                  -> ClusterState (every quarter of a second) -> LiveServer -> browser
 * </pre>
 *
 * Anybody who can reach the page can break the cluster: {@link org.ordeal.live.manual.LiveServer}
 * says who can.
 *
 * <p>Apache's dashboard 2.1.0 works with such a cluster, and has these quirks:
 *
 * <ul>
 *   <li>It overwrites {@code -Drocketmq.namesrv.addr}, and reaches brokers at {@code listenPort} -
 *       2.
 *   <li>A search by topic ends at last midnight unless the period is changed. DLQMessage finds
 *       messages only by id.
 *   <li>Messages show {@code NOT_CONSUME_YET} for every group, because clients of {@code cluster
 *       up} reach brokers at other addresses.
 *   <li>Broker roles show as {@code undefined}, and topics without a type as UNSPECIFIED. The
 *       reference broker's ACL page is empty.
 * </ul>
 */
@NullMarked
package org.ordeal.live.manual;

import org.jspecify.annotations.NullMarked;
