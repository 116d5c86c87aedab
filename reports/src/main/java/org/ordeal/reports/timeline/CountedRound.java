package org.ordeal.reports.timeline;

/**
 * A round of a series, with its acknowledged writes.
 *
 * @param number from 1
 * @param firstFault position among the faults of the run
 */
public record CountedRound(int number, int firstFault, long acknowledged) {}
