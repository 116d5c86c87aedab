package org.ordeal.simulation.load;

import org.objectweb.asm.tree.ClassNode;

/** What a {@link RewritingLoader} must be told about a program. Names have slashes. */
public interface LoadPolicy {

  /**
   * Returns whether each process has its own static fields of a class. Only in such a class can a
   * thread be preempted or braked. Libraries that keep no state of a process are faster without.
   */
  boolean isolates(String type);

  /** Returns whether a class comes unchanged from the application's class loader. */
  default boolean delegates(String type) {
    return false;
  }

  /** Returns whether a method fills a cache of the whole JVM, and so runs in one trial only. */
  default boolean runsOnce(String type, String method) {
    return false;
  }

  /** Changes a class before the simulation does. */
  default void adapt(ClassNode type) {}
}
