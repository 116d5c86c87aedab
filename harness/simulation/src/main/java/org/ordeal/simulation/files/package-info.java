/**
 * The file calls of simulated processes. Files are real and play the page cache; a model decides
 * what fails, what waits and what is durable.
 */
@NullMarked
package org.ordeal.simulation.files;

import org.jspecify.annotations.NullMarked;
