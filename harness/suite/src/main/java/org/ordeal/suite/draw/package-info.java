/** Draws a whole trial from a seed: cluster, settings, load and faults, or a walk on a store. */
@NullMarked
package org.ordeal.suite.draw;

import org.jspecify.annotations.NullMarked;
