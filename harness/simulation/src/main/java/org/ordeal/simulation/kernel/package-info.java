/**
 * Threads, time, random numbers and processes. One real thread runs all simulated threads in turns,
 * so no class here needs a lock.
 */
@NullMarked
package org.ordeal.simulation.kernel;

import org.jspecify.annotations.NullMarked;
