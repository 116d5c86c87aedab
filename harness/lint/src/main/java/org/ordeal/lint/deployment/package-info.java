/**
 * Readers of property files, Compose files and manifests, and the deployment that they describe.
 */
@NullMarked
package org.ordeal.lint.deployment;

import org.jspecify.annotations.NullMarked;
