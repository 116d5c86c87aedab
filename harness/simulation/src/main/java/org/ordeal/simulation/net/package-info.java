/**
 * TCP and host names in memory. Faults of the network are not made here: a simulated Toxiproxy
 * makes them.
 */
@NullMarked
package org.ordeal.simulation.net;

import org.jspecify.annotations.NullMarked;
