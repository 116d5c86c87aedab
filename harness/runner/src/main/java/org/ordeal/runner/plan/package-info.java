/**
 * Plans a run: above all its faults, as rounds of steps.
 *
 * <pre>
 *   --faults kill,pause   NamedFaults  \
 *   --faults mixed        MixedFaults   &gt;  Scheduler -&gt; Timetable -&gt; FaultRound -&gt; steps
 *   --spec, CompoundFault ScheduleFile /
 * </pre>
 *
 * <p>The same specification gives the same {@link org.ordeal.runner.plan.Timetable} on any machine
 * and any JVM: all randomness comes from {@link org.ordeal.runner.plan.SeededRandom}, whose
 * algorithm is written down here, each random choice has a stream of its own by name, and nothing
 * depends on the order of a hash table or on the clock. What cannot be known beforehand (who will
 * be leader then) stays open in the plan; it is filled in in {@code executed.json}.
 *
 * <p>Fault-free intervals before, between and after the rounds are part of the plan: without them a
 * run could not tell what a fault did from what the cluster does anyway, nor see it recover.
 */
@NullMarked
package org.ordeal.runner.plan;

import org.jspecify.annotations.NullMarked;
