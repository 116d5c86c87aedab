/**
 * Model-based testing: requests are generated from a seed, and a model says which answers are
 * possible.
 *
 * <p>A {@link org.ordeal.conformance.sequence.Sequence} has topics and groups of its own. Each part
 * of the model offers operations, and says what must be true at the end. All parts read messages
 * through a {@code MessageQueue}, which accepts only what some request has caused.
 *
 * <p>Sources: Hughes, "Experiences with QuickCheck" (2016); Groce et al., "Swarm Testing" (2012).
 * No class here is thread-safe. Times are milliseconds since 1970; the broker must share the clock.
 */
@NullMarked
package org.ordeal.conformance.sequence;

import org.jspecify.annotations.NullMarked;
