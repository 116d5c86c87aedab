package org.ordeal.suite.events;

import org.ordeal.model.run.RunSpec;

/**
 * One column of a comparison. Immutable.
 *
 * @param name the settings in which it differs from the others, such as {@code SYNC_FLUSH}
 * @param cluster a run without faults
 */
public record ClusterVariant(String name, RunSpec cluster) {}
