/** State that all handlers of a broker share: settings, topics, groups, clients, leadership. */
@NullMarked
package org.ordeal.broker.node;

import org.jspecify.annotations.NullMarked;
