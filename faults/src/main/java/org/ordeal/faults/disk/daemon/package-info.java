/**
 * The fault disk's daemon: a process of its own that mounts disks and serves their control port.
 *
 * <p>It sits above {@code server}, {@code control} and {@code fuse}, which do not know it.
 *
 * <p>The HTTP port needs a secret that the daemon prints at its start. The daemon unmounts its
 * disks when its parent ends.
 */
@NullMarked
package org.ordeal.faults.disk.daemon;

import org.jspecify.annotations.NullMarked;
