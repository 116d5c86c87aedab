/** How constants and counts are spelled in documents and messages. */
@NullMarked
package org.ordeal.history.text;

import org.jspecify.annotations.NullMarked;
