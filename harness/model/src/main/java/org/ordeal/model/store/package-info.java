/** The run directory, and reading and writing its JSON documents. */
@NullMarked
package org.ordeal.model.store;

import org.jspecify.annotations.NullMarked;
