/** The secret that the disk daemon shares with those who may command it. */
@NullMarked
package org.ordeal.faults.disk.control;

import org.jspecify.annotations.NullMarked;
