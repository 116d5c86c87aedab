/**
 * The command line: options and printing. Other modules do the work. This package has the root
 * command, and the commands that describe Ordeal and its machine.
 *
 * <p>{@link org.ordeal.cli.Main} builds the tree of commands; {@link org.ordeal.cli.ErrorHandler}
 * is the one place where an exception becomes a sentence and an exit code. Standard output carries
 * results (with {@code --json}: nothing but JSON), standard error carries progress and complaints.
 */
@NullMarked
package org.ordeal.cli;

import org.jspecify.annotations.NullMarked;
