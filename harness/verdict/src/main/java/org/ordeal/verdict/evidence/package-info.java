/**
 * Evidence beside the checks: how much a run put at risk, and which fault caused what it found.
 *
 * <p>Everything here is computed from the run's history and its faults, so that a run and a later
 * check of its directory come to the same result.
 *
 * <p>A fault is blamed only if it began before the harm, hit a node with a part in it, and was
 * still in effect or had left a new process, role or files.
 */
@NullMarked
package org.ordeal.verdict.evidence;

import org.jspecify.annotations.NullMarked;
