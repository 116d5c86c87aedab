/**
 * Execution of one run: {@code plan} generates the schedule, {@code load} drives the clients,
 * {@code nemesis} injects the faults, and {@code run} joins them.
 */
@NullMarked
package org.ordeal.runner;

import org.jspecify.annotations.NullMarked;
