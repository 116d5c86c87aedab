/**
 * Reads broker and NameServer property files as RocketMQ does, and reports misleading settings.
 *
 * <p>RocketMQ loads a file with {@link java.util.Properties} and sets a field for each key that it
 * knows; a key that it does not know, or a value that does not parse, is ignored <em>silently</em>
 * and the default is used. {@link org.ordeal.lint.deployment.PropertyLines} reads a file with the
 * same rules but keeps the lines; each {@link org.ordeal.lint.rules.Rule} looks at one file, or at
 * all files of a cluster together, and gives {@link org.ordeal.lint.rules.LintIssue}s. To add a
 * rule, write a class and name it in {@code Rule.all}.
 *
 * <p>In Compose files and manifests, the rules also find a broker that does not read its file, a
 * command that does not run, a commit log on no volume, a store that the image's user cannot write,
 * a NameServer, controller or peer that cannot be reached, and a heap that does not fit into the
 * container.
 */
@NullMarked
package org.ordeal.lint;

import org.jspecify.annotations.NullMarked;
