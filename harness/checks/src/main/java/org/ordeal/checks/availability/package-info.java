/** Times in which a cluster acknowledged nothing. */
@NullMarked
package org.ordeal.checks.availability;

import org.jspecify.annotations.NullMarked;
