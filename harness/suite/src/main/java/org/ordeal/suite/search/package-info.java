/** Runs drawn trials for as long as the user likes, and shrinks those that fail. */
@NullMarked
package org.ordeal.suite.search;

import org.jspecify.annotations.NullMarked;
