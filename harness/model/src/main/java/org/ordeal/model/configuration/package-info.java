/** Configurations of a cluster, and the behaviour of the system that runs it. */
@NullMarked
package org.ordeal.model.configuration;

import org.jspecify.annotations.NullMarked;
