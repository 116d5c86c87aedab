/** The campaign of {@code ordeal test}: the events that operators fear, on one configuration. */
@NullMarked
package org.ordeal.suite.events;

import org.jspecify.annotations.NullMarked;
