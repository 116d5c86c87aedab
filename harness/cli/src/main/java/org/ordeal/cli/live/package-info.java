/** Commands for clusters that keep running: audits and manual tests. */
@NullMarked
package org.ordeal.cli.live;

import org.jspecify.annotations.NullMarked;
