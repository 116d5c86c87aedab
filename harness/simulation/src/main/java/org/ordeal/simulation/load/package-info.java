/**
 * Loads unmodified jars so that their classes call the hooks, and so that each process has its own
 * static fields.
 */
@NullMarked
package org.ordeal.simulation.load;

import org.jspecify.annotations.NullMarked;
