/**
 * The goals {@code gate}, {@code init} and {@code doctor}, on Java 8 and later. Each resolves a
 * release of Ordeal through the user's Maven, and runs one command of it.
 */
package org.ordeal.maven;
