/**
 * Exceptions that end a command early, each with one sentence for the user, and the exit codes.
 *
 * <p>Every other package of the runner may use this one; it uses none of them.
 */
@NullMarked
package org.ordeal.model.failure;

import org.jspecify.annotations.NullMarked;
