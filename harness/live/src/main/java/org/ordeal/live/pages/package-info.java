/** A secured HTTP server on loopback, and the pages that it serves of a store. */
@NullMarked
package org.ordeal.live.pages;

import org.jspecify.annotations.NullMarked;
