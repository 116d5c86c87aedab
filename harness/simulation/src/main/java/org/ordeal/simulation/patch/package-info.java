/** Writes the classes of java.base that call the hooks. */
@NullMarked
package org.ordeal.simulation.patch;

import org.jspecify.annotations.NullMarked;
