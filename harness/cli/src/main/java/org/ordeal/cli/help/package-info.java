/** Help on commands and topics, and the reference pages that are written from it. */
@NullMarked
package org.ordeal.cli.help;

import org.jspecify.annotations.NullMarked;
