/** The results of an exploration, as JSON and as a page. */
@NullMarked
package org.ordeal.explore.results;

import org.jspecify.annotations.NullMarked;
