/** The part of {@code ordeal check} that checks the stores of brokers. */
@NullMarked
package org.ordeal.cli.stores;

import org.jspecify.annotations.NullMarked;
