/** The check of the files that Apache RocketMQ stores. It only reads. */
@NullMarked
package org.ordeal.stores;

import org.jspecify.annotations.NullMarked;
