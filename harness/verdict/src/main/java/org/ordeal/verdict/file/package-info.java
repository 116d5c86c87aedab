/** Checks of a history file against a model, as {@code ordeal check FILE --model M} runs them. */
@NullMarked
package org.ordeal.verdict.file;

import org.jspecify.annotations.NullMarked;
