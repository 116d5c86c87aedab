/** Sets of messages in a form that is small enough for a history. */
@NullMarked
package org.ordeal.history.messages;

import org.jspecify.annotations.NullMarked;
