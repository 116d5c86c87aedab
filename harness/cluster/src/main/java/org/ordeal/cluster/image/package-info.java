/**
 * Container images, written by Jib from scratch: without a registry, a builder or the network.
 *
 * <p>The id of an image depends only on its content, so the same commit gives the same image on
 * every machine with the same JDK and C library. All images are based on a {@code jlink} runtime
 * and the shared libraries that their programs need; they have no shell and no package manager.
 * {@link org.ordeal.cluster.image.Images} knows which images Ordeal needs and what is in each.
 */
@NullMarked
package org.ordeal.cluster.image;

import org.jspecify.annotations.NullMarked;
