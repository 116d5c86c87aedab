/** The terms that workloads and checks share: types of messages, subscriptions and features. */
@NullMarked
package org.ordeal.history.messaging;

import org.jspecify.annotations.NullMarked;
