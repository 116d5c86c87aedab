/**
 * The durability matrix: a policy with one rule for each topology, flush mode and fault. The gate
 * runs and judges it.
 */
@NullMarked
package org.ordeal.campaigns.matrix;

import org.jspecify.annotations.NullMarked;
