/** The clock of a broker or NameServer, and the threads that do periodic work by it. */
@NullMarked
package org.ordeal.timing;

import org.jspecify.annotations.NullMarked;
