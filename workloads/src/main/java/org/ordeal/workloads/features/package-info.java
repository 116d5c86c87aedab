/** Clients of single features of RocketMQ, such as pop, locks and transactions. */
@NullMarked
package org.ordeal.workloads.features;

import org.jspecify.annotations.NullMarked;
