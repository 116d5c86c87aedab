/** Options that several commands share, and their conversion to values. */
@NullMarked
package org.ordeal.cli.options;

import org.jspecify.annotations.NullMarked;
