/**
 * Many runs. The packages below make specifications and sum up results; {@link
 * org.ordeal.suite.Campaign} is the only loop that executes them, and knows none of its callers.
 */
@NullMarked
package org.ordeal.suite;

import org.jspecify.annotations.NullMarked;
