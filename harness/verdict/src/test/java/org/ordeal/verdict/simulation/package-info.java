/**
 * A seeded model of a cluster that tests the judge.
 *
 * <p>A {@code Scenario} has the settings, the faults and at most one {@code Bug}. {@code
 * Simulation} plays the runner. {@code Testbed} advances the {@code Cluster} and its clients in
 * ticks, on one thread. They record a history in the {@code World}, and tell {@code Truth} what
 * happened.
 *
 * <p>To add a bug, add a constant to {@code Bug}, and ask the {@code World} for it where it acts.
 */
package org.ordeal.verdict.simulation;
