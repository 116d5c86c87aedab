/** Counters, rates and latencies of a broker since its start. */
@NullMarked
package org.ordeal.broker.statistics;

import org.jspecify.annotations.NullMarked;
