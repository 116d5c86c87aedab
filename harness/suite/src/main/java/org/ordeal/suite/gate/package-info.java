/**
 * The gate: decides whether a set of runs lets a release pass.
 *
 * <p>{@code Admission} lets each run close the gate. Each {@code PolicyRule} of the {@code Policy}
 * then counts what the runs have proven. Nothing passes by absence: a rule without a run is not
 * satisfied.
 */
@NullMarked
package org.ordeal.suite.gate;

import org.jspecify.annotations.NullMarked;
