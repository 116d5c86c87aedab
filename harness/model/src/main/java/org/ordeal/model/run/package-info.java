/** The specification of a run, and the documents that it stores for its verdict. */
@NullMarked
package org.ordeal.model.run;

import org.jspecify.annotations.NullMarked;
