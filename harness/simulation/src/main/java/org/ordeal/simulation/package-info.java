/**
 * Deterministic simulation of Java programs. {@link org.ordeal.simulation.Simulation} runs one
 * trial in a JVM that was started with the options of {@link org.ordeal.simulation.patch.JdkPatch}.
 * That patch makes the packages kernel, net, files and hooks a part of java.base, so they use no
 * library.
 */
@NullMarked
package org.ordeal.simulation;

import org.jspecify.annotations.NullMarked;
