/**
 * The program that starts a release of Apache RocketMQ on the overlay of a store, and the methods
 * that the release calls in place of the JDK's. It runs in a JVM of its own, on the jars of any
 * release, so it uses only reflection, the JDK and {@code MessageRecords}.
 */
@NullMarked
package org.ordeal.stores.trial;

import org.jspecify.annotations.NullMarked;
