/**
 * The known defects of Apache RocketMQ, read from {@code findings.yaml}, and the signatures by
 * which a failure is recognised as one of them. Recognition names a failure; it changes no verdict.
 */
@NullMarked
package org.ordeal.verdict.findings;

import org.jspecify.annotations.NullMarked;
