/** The loop of trials that all campaigns share, and their statistics. */
@NullMarked
package org.ordeal.campaigns;

import org.jspecify.annotations.NullMarked;
