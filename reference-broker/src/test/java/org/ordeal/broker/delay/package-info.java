@NullMarked
package org.ordeal.broker.delay;

import org.jspecify.annotations.NullMarked;
