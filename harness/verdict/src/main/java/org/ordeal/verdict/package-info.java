/**
 * The verdict of a run, derived from its directory alone. {@link org.ordeal.verdict.Judge} is the
 * only source of verdicts: {@code run}, {@code audit}, {@code check} and {@code gate} all ask it.
 * It knows no defect by name: the module {@code findings} labels its failures afterwards.
 *
 * <p><b>Rounds.</b> A round has the failures that name one of its faults or showed in it, and the
 * gaps that overlap it. One cause counts once: the reused offset of a lost message is a
 * consequence, and no second anomaly.
 *
 * <p><b>Late groups.</b> A consumer group that starts at the end of its queues owes what was sent
 * after it was given its queues, at the latest 20 s after it joined.
 *
 * <p><b>Gaps.</b> A run that violates nothing is still unknown in these cases:
 *
 * <ul>
 *   <li>An anomaly is undecided, a queue was not read on every broker, the harness failed, or the
 *       evidence does not match its seal.
 *   <li>Fewer than 20 acknowledgements were checked, a feature was never exercised, or a guarantee
 *       of {@code mustTest} was not tested.
 *   <li>A fault proves nothing. It must be seen to act, and its group must have acknowledged sends
 *       during it or in the second before.
 *   <li>A master was out for long enough to be replaced, and nobody took over.
 *   <li>Most sends failed with no fault active, or fewer than 20 were acknowledged after the
 *       faults.
 * </ul>
 *
 * <p><b>Slow machines.</b> The history records how long each process waited for a processor, and
 * {@code Starvation} has the rule. Starvation never explains a delivery that is still missing after
 * the cluster has caught up twice.
 *
 * <p><b>Figures.</b> For each fault and consumer group, a run reports the share of repeated
 * deliveries, and the wait from when a message was due to its first delivery. Fresh figures count
 * only messages that met no fault.
 *
 * <p><b>Tests.</b> {@code SimulationTest} judges runs of a seeded model of a cluster: no sound run
 * may fail, and no broken run may pass. {@code CorpusTest} judges stored real runs, and {@code
 * SabotageTest} damages them at random: no damaged run may pass. {@code EnginesAgreeTest} compares
 * each linearizability engine with a search through all orders.
 *
 * <p><b>Holds.</b> A send that begins while a fault holds the replicas that it needs must not be
 * acknowledged before the hold ends. A SyncStateSet may shrink, so one held slave counts only if
 * the controller reports a complete set before and after.
 */
@NullMarked
package org.ordeal.verdict;

import org.jspecify.annotations.NullMarked;
