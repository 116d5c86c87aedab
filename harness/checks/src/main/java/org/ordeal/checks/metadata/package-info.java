/**
 * Checks of topics and consumer groups: created ones exist, deleted ones do not. The words of such
 * histories are in {@link org.ordeal.history.messaging.MetadataOperations}.
 */
@NullMarked
package org.ordeal.checks.metadata;

import org.jspecify.annotations.NullMarked;
