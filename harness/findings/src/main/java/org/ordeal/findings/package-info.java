/** Known defects of Apache RocketMQ. They explain a failure, and never decide an exit code. */
@NullMarked
package org.ordeal.findings;

import org.jspecify.annotations.NullMarked;
