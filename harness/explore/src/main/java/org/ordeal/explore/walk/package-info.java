/**
 * Walks: sequences of sends, expiries, truncations and restarts on one message store, without a
 * broker around it.
 *
 * <p>A step takes milliseconds, so a walk reaches states of the files for which a cluster needs
 * several rare events in a row, such as a truncation of all that an expiry has left of a queue.
 * Each step waits until the store has settled, so a walk repeats without a simulation.
 */
@NullMarked
package org.ordeal.explore.walk;

import org.jspecify.annotations.NullMarked;
