/** How constants, counts and JSON are spelled in documents and messages. */
@NullMarked
package org.ordeal.history.text;

import org.jspecify.annotations.NullMarked;
