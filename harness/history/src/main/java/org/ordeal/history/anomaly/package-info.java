/** The typed fields of an anomaly. Decisions read these fields, never the anomaly's summary. */
@NullMarked
package org.ordeal.history.anomaly;

import org.jspecify.annotations.NullMarked;
