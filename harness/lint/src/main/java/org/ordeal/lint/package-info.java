/**
 * Reads broker and NameServer property files as RocketMQ does, and reports misleading settings.
 *
 * <p>RocketMQ loads a file with {@link java.util.Properties} and sets a field for each key that it
 * knows; a key that it does not know, or a value that does not parse, is >ignored
 * <em>silently</em>> and the default is used. {@link org.ordeal.lint.deployment.PropertyLines}
 * reads a file with the same rules but keeps the lines; each {@link org.ordeal.lint.rules.Rule}
 * looks at one file, or at all files of a cluster together, and gives {@link
 * org.ordeal.lint.rules.LintIssue}s. To add a rule, write a class and name it in {@code Rule.all}.
 */
@NullMarked
package org.ordeal.lint;

import org.jspecify.annotations.NullMarked;
