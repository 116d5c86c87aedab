/**
 * Ordeal from a JUnit Jupiter test, on Java 8 and later.
 *
 * <p>Annotate a test class with {@link org.ordeal.junit.Cluster} and let a test method take what it
 * needs as a parameter:
 *
 * <ul>
 *   <li>{@link org.ordeal.junit.TestCluster}: a running cluster for the test's own producers and
 *       consumers, with a method for each fault.
 *   <li>{@link org.ordeal.junit.TestRun}: one whole run of Ordeal with the {@link
 *       org.ordeal.junit.Faults} of the method, carried out before the method begins.
 * </ul>
 *
 * <p>{@link org.ordeal.junit.TestCluster#builder} starts a cluster without annotations, and {@link
 * org.ordeal.junit.OrdealContainer} starts one in a container. Files go to {@code target/ordeal}.
 *
 * <p>On Linux all work is done by an unpacked release of Ordeal in processes of its own: {@code
 * ORDEAL_HOME} or the system property {@code ordeal.home} names its directory. The system
 * properties {@code ordeal.system}, {@code ordeal.seed}, {@code ordeal.time}, {@code
 * ordeal.runtime} and {@code ordeal.store} override the annotations, so that a build can put
 * another broker, or more time, to the same tests.
 */
@NullMarked
package org.ordeal.junit;

import org.jspecify.annotations.NullMarked;
