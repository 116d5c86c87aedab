/**
 * The decision of a gate: a function from the trials of two builds to an answer, or to more trials.
 */
@NullMarked
package org.ordeal.gate;

import org.jspecify.annotations.NullMarked;
