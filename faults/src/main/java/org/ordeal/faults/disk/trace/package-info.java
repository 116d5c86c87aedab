/** The file in which a disk is recorded, and the immutable states that its replay yields. */
@NullMarked
package org.ordeal.faults.disk.trace;

import org.jspecify.annotations.NullMarked;
