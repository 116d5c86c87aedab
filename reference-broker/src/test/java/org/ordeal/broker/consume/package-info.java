@NullMarked
package org.ordeal.broker.consume;

import org.jspecify.annotations.NullMarked;
