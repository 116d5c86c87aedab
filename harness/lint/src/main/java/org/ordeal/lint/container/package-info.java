/** A broker's container as it is declared: image, command, mounts and reachable names. */
@NullMarked
package org.ordeal.lint.container;

import org.jspecify.annotations.NullMarked;
