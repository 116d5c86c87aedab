/** A broker's container as its declaration tells it: image, command, mounts and reachable names. */
@NullMarked
package org.ordeal.lint.container;

import org.jspecify.annotations.NullMarked;
