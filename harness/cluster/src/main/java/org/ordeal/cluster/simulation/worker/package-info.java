/** The JVMs that simulate, seen from both sides of their pipes. */
@NullMarked
package org.ordeal.cluster.simulation.worker;

import org.jspecify.annotations.NullMarked;
