/** Small programs that the tests run in a simulation. Each method returns what it has seen. */
@NullMarked
package org.ordeal.scenes;

import org.jspecify.annotations.NullMarked;
