/** The runtime {@code simulation}: nodes and disks as the harness sees them from inside a trial. */
@NullMarked
package org.ordeal.cluster.simulation;

import org.jspecify.annotations.NullMarked;
