/**
 * Runs a command of Ordeal in the pods of a Job, and brings its results back.
 *
 * <pre>
 *   user's machine                         each pod
 *   JobRun ── PodLink ── port-forward ──►  PodMain ──► ordeal ARGUMENTS
 *             arguments, system, earlier results ►
 *             ◄ output, finished runs, exit code
 * </pre>
 *
 * <p>The Job owns everything that is created. A pod of which nobody asks stops its command.
 */
@NullMarked
package org.ordeal.kubernetes.job;

import org.jspecify.annotations.NullMarked;
