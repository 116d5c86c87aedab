/** What a run is asked to do, and what it stores of itself for its verdict. */
@NullMarked
package org.ordeal.model.run;

import org.jspecify.annotations.NullMarked;
