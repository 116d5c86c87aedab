/**
 * The summary of many runs. The commands {@code gate}, {@code matrix} and {@code test} each make a
 * {@link org.ordeal.reports.summary.Summary}, and {@link org.ordeal.reports.summary.SummaryWriter}
 * renders it for a terminal, and as HTML, Markdown and JUnit XML.
 *
 * <p>A command replaces these files when it starts, unless its command line cannot be parsed. A
 * slow send belongs to the fault that delayed it, and the pauses that Ordeal itself makes in the
 * load do not count. In JUnit XML, a row that was not run is skipped, and stands beside a failure
 * or an error.
 */
@NullMarked
package org.ordeal.reports.summary;

import org.jspecify.annotations.NullMarked;
