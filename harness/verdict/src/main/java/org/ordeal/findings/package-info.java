/**
 * The known defects of Apache RocketMQ, read from {@code findings.yaml}, and the signatures by
 * which a failure is recognised as one of them. Recognition names a failure; it changes no verdict.
 *
 * <p>A failure is <em>known</em> if every occurrence has the evidence that a signature asks for:
 * fault, order of events, node and log line. It <em>resembles</em> a defect if only the symptom
 * fits. A name can change which fault is blamed, and so the row of a gate.
 */
@NullMarked
package org.ordeal.findings;

import org.jspecify.annotations.NullMarked;
