/**
 * State that a member derives from the commit log: queues, key index, tables and checkpoints.
 * {@link org.ordeal.replication} shows the files.
 */
@NullMarked
package org.ordeal.replication.state;

import org.jspecify.annotations.NullMarked;
