/** Measurements of systems under test, run by the scripts in {@code benchmarks/}. */
@NullMarked
package org.ordeal.cli.bench;

import org.jspecify.annotations.NullMarked;
