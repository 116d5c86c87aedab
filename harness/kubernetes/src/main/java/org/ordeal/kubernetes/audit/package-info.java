/** Finds RocketMQ in a namespace, and injects the faults of an audit through Kubernetes' API. */
@NullMarked
package org.ordeal.kubernetes.audit;

import org.jspecify.annotations.NullMarked;
