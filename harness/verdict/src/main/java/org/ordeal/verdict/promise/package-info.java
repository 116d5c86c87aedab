/**
 * Promises of acknowledgements, and the findings that break no promise.
 *
 * <p>{@link org.ordeal.verdict.promise.Promises} is the table: topology and flush mode across, what
 * a fault does to a group of replicas ({@link org.ordeal.verdict.promise.FaultImpact}) down, and in
 * each cell a {@link org.ordeal.model.run.Promise}. "Keeps" is a promise: one lost acknowledged
 * message is a failure. "May lose" is none: a loss there is reported as permitted, and such a cell
 * serves as a positive control, since a harness that never sees a loss there proves nothing
 * elsewhere. The table is that of the documentation for the configuration given; where a system
 * does less, that is a finding and not a new promise.
 *
 * <p>{@link org.ordeal.verdict.Judgement} turns what the checks found, the promise and the strength
 * of the run into the one verdict.
 */
@NullMarked
package org.ordeal.verdict.promise;

import org.jspecify.annotations.NullMarked;
