/** Comparison of the speed of two builds. */
@NullMarked
package org.ordeal.campaigns.compare;

import org.jspecify.annotations.NullMarked;
