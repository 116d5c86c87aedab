/**
 * The goals {@code gate}, {@code init} and {@code doctor}, on Java 8 and later. Each resolves a
 * release of Ordeal through the user's Maven, and runs one command of it.
 */
@NullMarked
package org.ordeal.maven;

import org.jspecify.annotations.NullMarked;
