/** The choice of images, and the grouping and shrinking of those that fail. */
@NullMarked
package org.ordeal.explore.search;

import org.jspecify.annotations.NullMarked;
