/**
 * The verdict of a run, derived from its directory alone. {@link org.ordeal.verdict.Judge} is the
 * only source of verdicts: {@code run}, {@code audit}, {@code check} and {@code gate} all ask it.
 */
@NullMarked
package org.ordeal.verdict;

import org.jspecify.annotations.NullMarked;
