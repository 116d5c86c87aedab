/**
 * Brokers with a planted bug each. Forks of Apache RocketMQ ({@code ForkSet}) give the gate its
 * score. Mutants of the reference broker guard single checks.
 *
 * <p>A {@link org.ordeal.detection.Subject} is a YAML file under {@code
 * reference-broker/src/test/detection}: edits to the broker's source, the guarantee that they
 * break, the anomalies that name it, and a schedule that reveals it. {@link
 * org.ordeal.detection.MutantBuild} applies the edits to copies, compiles these alone, and puts the
 * classes before the broker's own. So production code has no switch for a bug, and no artifact
 * contains one.
 *
 * <p>A new mutant is {@code mutants/NAME.yaml} in that folder, with the fields of {@code Subject};
 * the guarantee is called {@code promise} there. The {@code find} of each entry in {@code
 * code.edits} must fit in exactly one place, and {@code run} is a specification as for {@code
 * ordeal run --spec}. The wrong code calls {@code Reached.mark()}; a failure without that call is a
 * false alarm.
 *
 * <p>The forks of a set share one build, in which each fork records whether its code ran. {@code
 * ordeal dev detect} runs the policy rule by rule, with all forks on that are not caught yet. If a
 * rule fails, it bisects the forks whose code ran. A fork with {@code caughtBy: RULE} meets that
 * rule first, alone; a fork with {@code notScored} is harmless by its source.
 */
@NullMarked
package org.ordeal.detection;

import org.jspecify.annotations.NullMarked;
