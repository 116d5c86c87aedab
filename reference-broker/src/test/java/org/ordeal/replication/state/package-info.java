@NullMarked
package org.ordeal.replication.state;

import org.jspecify.annotations.NullMarked;
