/** The verdict of a run, derived from its directory alone. */
@NullMarked
package org.ordeal.verdict;

import org.jspecify.annotations.NullMarked;
