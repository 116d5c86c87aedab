/** Output of commands: results, progress, and the clean end after Ctrl-C. */
@NullMarked
package org.ordeal.cli.console;

import org.jspecify.annotations.NullMarked;
