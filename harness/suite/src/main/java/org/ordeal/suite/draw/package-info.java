/** Draws a whole simulated trial from a seed: cluster, settings, load and faults. */
@NullMarked
package org.ordeal.suite.draw;

import org.jspecify.annotations.NullMarked;
