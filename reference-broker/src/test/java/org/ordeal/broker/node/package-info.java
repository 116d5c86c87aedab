@NullMarked
package org.ordeal.broker.node;

import org.jspecify.annotations.NullMarked;
