/**
 * Entries from the JDK and from rewritten classes into the simulation. Some run while the JVM
 * boots, so they have no static state, and do nothing new outside a simulated thread.
 */
@NullMarked
package org.ordeal.simulation.hooks;

import org.jspecify.annotations.NullMarked;
