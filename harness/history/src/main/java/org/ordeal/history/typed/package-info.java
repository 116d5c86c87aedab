/**
 * The history in the form that checks read: decoded once, with typed operations and one index of
 * messages.
 *
 * <p>A line of a file is an {@link org.ordeal.history.Operation}. {@link
 * org.ordeal.history.typed.History} pairs each invocation with its completion as an {@link
 * org.ordeal.history.typed.Op}, and lists the sends and sightings of each {@link
 * org.ordeal.history.typed.IndexedMessage}.
 */
@NullMarked
package org.ordeal.history.typed;

import org.jspecify.annotations.NullMarked;
