/**
 * Exceptions that end a command early, each with one sentence for the user, and the exit codes.
 *
 * <p>This package depends on no other package of the model.
 */
@NullMarked
package org.ordeal.model.failure;

import org.jspecify.annotations.NullMarked;
