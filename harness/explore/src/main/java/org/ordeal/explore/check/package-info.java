/** The load, its acknowledgements, and the one set of rules for every recovered store. */
@NullMarked
package org.ordeal.explore.check;

import org.jspecify.annotations.NullMarked;
