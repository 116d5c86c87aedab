/**
 * Deterministic simulation of Java programs. {@link org.ordeal.simulation.Simulation} runs one
 * trial in a JVM that was started with the options of {@link org.ordeal.simulation.patch.JdkPatch}.
 * That patch makes the packages kernel, net, files and hooks a part of java.base, so they use no
 * library.
 *
 * <p>The patch is made once for each JDK, so that threads, clocks, random numbers, sockets and
 * files call the kernel. Annotations in the packages hooks, kernel and files name each private
 * member of the JDK that it uses. A class loader rewrites the classes of a build once, for all its
 * processes and trials. The trials of a command share one warm JVM for each processor. The code
 * that is special to RocketMQ is in {@code org.ordeal.cluster.simulation.host}.
 */
@NullMarked
package org.ordeal.simulation;

import org.jspecify.annotations.NullMarked;
