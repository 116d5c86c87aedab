/**
 * The summary of many runs. The commands {@code gate}, {@code matrix} and {@code test} each make a
 * {@link org.ordeal.reports.summary.Summary}, and {@link org.ordeal.reports.summary.SummaryWriter}
 * renders it for a terminal, and as HTML, Markdown and JUnit XML.
 */
@NullMarked
package org.ordeal.reports.summary;

import org.jspecify.annotations.NullMarked;
