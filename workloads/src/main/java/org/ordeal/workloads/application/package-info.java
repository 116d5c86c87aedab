/**
 * The client's part of the workload {@code application} and of its presets. It decides what to do
 * and records it; a {@link org.ordeal.workloads.application.ClientLibrary} talks to the cluster.
 */
@NullMarked
package org.ordeal.workloads.application;

import org.jspecify.annotations.NullMarked;
