/** Client nodes of a run, and their rate. */
@NullMarked
package org.ordeal.runner.load;

import org.jspecify.annotations.NullMarked;
