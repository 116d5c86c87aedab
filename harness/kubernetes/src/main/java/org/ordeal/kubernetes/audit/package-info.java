/** Finds RocketMQ in a namespace, and names the brokers of an audit by their pods. */
@NullMarked
package org.ordeal.kubernetes.audit;

import org.jspecify.annotations.NullMarked;
