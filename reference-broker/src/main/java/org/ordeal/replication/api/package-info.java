/** The {@link org.ordeal.replication.api.Replica} as request handlers see it, free of JRaft. */
@NullMarked
package org.ordeal.replication.api;

import org.jspecify.annotations.NullMarked;
