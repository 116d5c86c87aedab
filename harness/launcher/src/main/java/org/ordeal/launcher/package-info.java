/**
 * Unpacks and starts a release of Ordeal, on Java 8 and later. For the Maven plugin and the JUnit
 * extension; no API for users.
 */
package org.ordeal.launcher;
