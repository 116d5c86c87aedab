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
 */
@NullMarked
package org.ordeal.live.manual;

import org.jspecify.annotations.NullMarked;
