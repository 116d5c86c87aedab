/** Whole runs in the simulation. */
@NullMarked
package org.ordeal.cli.simulation;

import org.jspecify.annotations.NullMarked;
