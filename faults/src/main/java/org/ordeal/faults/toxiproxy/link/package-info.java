/** One direction of a proxied connection, and the toxics that act on its bytes. */
@NullMarked
package org.ordeal.faults.toxiproxy.link;

import org.jspecify.annotations.NullMarked;
