package org.ordeal.simulation.load;

import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Marks the methods that run once in a JVM; see {@code SimulatedThread.beginOnce}. */
final class OnceBrackets {

  private OnceBrackets() {}

  static void add(ClassNode type, LoadPolicy policy) {
    for (MethodNode method : type.methods) {
      if (method.instructions.size() > 0
          && (method.name.equals("<clinit>") || policy.runsOnce(type.name, method.name))) {
        Brackets.around(
            method,
            Brackets.of(CallRewriter.threadHook("beginOnce", "()V")),
            () -> Brackets.of(CallRewriter.threadHook("endOnce", "()V")));
      }
    }
  }
}
