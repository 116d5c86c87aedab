/**
 * The known defects of Apache RocketMQ, read from {@code findings.yaml}, and the signatures by
 * which a failure is recognised as one of them. {@link org.ordeal.findings.Labeller} names the
 * failures of a judged run. It changes no verdict, symptom, blamed fault or exit code.
 *
 * <p>A failure is <em>known</em> if every occurrence has the evidence that a signature asks for:
 * fault, order of events, node and log line. It <em>resembles</em> a defect if only the symptom
 * fits.
 */
@NullMarked
package org.ordeal.findings;

import org.jspecify.annotations.NullMarked;
