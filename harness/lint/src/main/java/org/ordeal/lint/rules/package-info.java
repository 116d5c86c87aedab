/** Rules that judge a deployment. */
@NullMarked
package org.ordeal.lint.rules;

import org.jspecify.annotations.NullMarked;
