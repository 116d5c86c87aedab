/** The search for a linearization of one object's operations, for any model. Internal. */
@NullMarked
package org.ordeal.checks.linearizability.search;

import org.jspecify.annotations.NullMarked;
