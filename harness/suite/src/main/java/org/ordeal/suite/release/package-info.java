/**
 * The gate as a command sees it: plans the tries of a policy, reads and makes them, asks {@link
 * org.ordeal.gate.Gate} for the decision, and puts that into words.
 */
@NullMarked
package org.ordeal.suite.release;

import org.jspecify.annotations.NullMarked;
