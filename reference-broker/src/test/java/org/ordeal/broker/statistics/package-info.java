@NullMarked
package org.ordeal.broker.statistics;

import org.jspecify.annotations.NullMarked;
