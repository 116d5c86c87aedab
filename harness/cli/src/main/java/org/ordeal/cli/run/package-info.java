/** Commands that start clusters and test them. */
@NullMarked
package org.ordeal.cli.run;

import org.jspecify.annotations.NullMarked;
