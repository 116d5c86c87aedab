/**
 * Crash-state exploration: records one short load, builds the stores that a power loss could leave
 * at each point, and lets the broker recover each. In the line of ALICE (Pillai et al., OSDI 2014)
 * and CrashMonkey (Mohan et al., OSDI 2018).
 */
@NullMarked
package org.ordeal.explore;

import org.jspecify.annotations.NullMarked;
