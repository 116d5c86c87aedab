/**
 * Parts that the process runtime and the container runtime share: the running cluster, its proxies,
 * fault disks and clocks. Internal: a runtime of a plug-in needs only {@link org.ordeal.cluster}.
 */
@NullMarked
package org.ordeal.cluster.runtime;

import org.jspecify.annotations.NullMarked;
