/** The timeline of a run: its history and latencies in time bins, and their picture. */
@NullMarked
package org.ordeal.reports.timeline;

import org.jspecify.annotations.NullMarked;
