/** Injection of the scheduled faults during a run. */
@NullMarked
package org.ordeal.runner.nemesis;

import org.jspecify.annotations.NullMarked;
