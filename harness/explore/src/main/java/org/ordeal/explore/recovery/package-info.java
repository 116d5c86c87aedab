/**
 * The two ways to recover a store: the broker's process, and its classes in a helper JVM.
 *
 * <p>Most images are recovered in the helper JVM. Only a real broker process can fail an image.
 */
@NullMarked
package org.ordeal.explore.recovery;

import org.jspecify.annotations.NullMarked;
