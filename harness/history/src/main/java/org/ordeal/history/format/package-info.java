/** Reads and writes histories (JSON lines, EDN and Jepsen's logs), and writes files atomically. */
@NullMarked
package org.ordeal.history.format;

import org.jspecify.annotations.NullMarked;
