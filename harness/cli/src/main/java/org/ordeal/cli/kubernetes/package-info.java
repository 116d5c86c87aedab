/** The options with which a command runs in Kubernetes. */
@NullMarked
package org.ordeal.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
