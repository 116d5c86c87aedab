/** Time in tests: a clock that they advance, and short polls. */
@NullMarked
package org.ordeal.timing;

import org.jspecify.annotations.NullMarked;
