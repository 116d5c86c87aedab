/**
 * What the simulation must know about RocketMQ and its libraries. A worker loads these classes once
 * and unchanged, for the harness and all builds.
 */
@NullMarked
package org.ordeal.cluster.simulation.host;

import org.jspecify.annotations.NullMarked;
