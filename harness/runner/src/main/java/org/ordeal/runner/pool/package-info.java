/** Clusters that serve several runs. */
@NullMarked
package org.ordeal.runner.pool;

import org.jspecify.annotations.NullMarked;
