/**
 * The stores that a power loss could leave at each point of a recorded disk, built without a mount.
 *
 * <pre>
 *   DiskRecord ──at(point)──► CrashPoint ──losing(writes)──► CrashImage ──store──► CrashStore
 * </pre>
 */
@NullMarked
package org.ordeal.faults.disk.crash;

import org.jspecify.annotations.NullMarked;
