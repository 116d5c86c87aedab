/** The clock by which a run or an audit tells the time and waits. */
@NullMarked
package org.ordeal.runner.clock;

import org.jspecify.annotations.NullMarked;
