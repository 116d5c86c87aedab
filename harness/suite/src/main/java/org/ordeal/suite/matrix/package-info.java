/**
 * The durability matrix: a policy with one rule for each topology, flush mode and fault. The gate
 * runs and judges it.
 */
@NullMarked
package org.ordeal.suite.matrix;

import org.jspecify.annotations.NullMarked;
