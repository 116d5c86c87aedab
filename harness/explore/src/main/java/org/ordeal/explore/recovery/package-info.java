/** The two ways to recover a store: the broker's process, and its classes in a helper JVM. */
@NullMarked
package org.ordeal.explore.recovery;

import org.jspecify.annotations.NullMarked;
