package org.ordeal.cluster.simulation.worker;

import java.io.Serializable;
import java.util.List;

/**
 * One trial for a worker.
 *
 * @param directory where the trial writes; inside, it is always {@link WorkerMain#ROOT}
 * @param builds the class path of each build that it starts
 * @param buildDigests one for each build; it changes whenever a file of the build does
 * @param driver name of a {@code BiConsumer<String, BiConsumer<String, String>>} on the harness's
 *     class path, which is the trial's first process. It gets the request, and a receiver of events
 *     by kind and text
 */
public record TrialOrder(
    long seed,
    String directory,
    List<List<String>> builds,
    List<String> buildDigests,
    String driver,
    String request)
    implements Serializable {}
