package org.ordeal.reports.summary;

import java.nio.file.Path;
import org.ordeal.history.Results;

/**
 * A whole run that a {@link Summary} counts. Immutable.
 *
 * @param cluster such as {@code reference, dledger}; only runs of one cluster and flush mode are
 *     added up
 * @param flush {@code SYNC_FLUSH} or {@code ASYNC_FLUSH}
 * @param runtime the name that {@code --runtime} takes
 */
public record SummaryRun(
    Path directory, String cluster, String flush, String runtime, Results results) {}
