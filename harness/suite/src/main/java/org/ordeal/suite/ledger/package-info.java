/** The record of every try of a store, and the search for stored results. */
@NullMarked
package org.ordeal.suite.ledger;

import org.jspecify.annotations.NullMarked;
