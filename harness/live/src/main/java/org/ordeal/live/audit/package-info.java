/**
 * Audits: the load, the checks and the verdict of a run, on a cluster that the harness did not
 * start and does not break.
 *
 * <p>{@link org.ordeal.live.audit.Audit} has the steps. What happens to the cluster is seen from
 * outside ({@link org.ordeal.live.audit.Disturbances}); what it guarantees is read from the
 * brokers' own configuration ({@link org.ordeal.live.audit.LiveGuarantee}). {@link
 * org.ordeal.live.audit.Resume} reads the messages of an audit back at any later time.
 */
@org.jspecify.annotations.NullMarked
package org.ordeal.live.audit;
