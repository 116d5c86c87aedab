package org.ordeal.cluster.simulation.host;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes Logback, shaded or not, log at the level INFO to {@link SimulatedLog}. Its own appenders
 * would belong to the whole JVM, and to the first node that configures them.
 */
final class LogbackAdapter {

  private LogbackAdapter() {}

  static void adapt(ClassNode type) {
    if (!type.name.contains("ch/qos/logback/")) {
      return;
    }
    for (MethodNode method : type.methods) {
      if (type.name.endsWith("/classic/Logger")
          && method.name.equals("buildLoggingEventAndAppend")) {
        forward(type, emptied(method));
      } else if (configures(method) && method.instructions.size() > 0) {
        emptied(method).visitInsn(RETURN);
      } else if (type.name.endsWith("/classic/LoggerContext")) {
        for (AbstractInsnNode instruction : method.instructions) {
          if (instruction instanceof FieldInsnNode level && level.name.equals("DEBUG")) {
            level.name = "INFO";
          }
        }
      }
    }
  }

  private static boolean configures(MethodNode method) {
    return (method.name.equals("autoConfig") || method.name.equals("doConfigure"))
        && method.desc.endsWith(")V");
  }

  private static MethodNode emptied(MethodNode method) {
    method.instructions.clear();
    method.tryCatchBlocks.clear();
    method.localVariables = null;
    return method;
  }

  /** The parameters are the caller, a marker, the level, the pattern, arguments and a throwable. */
  private static void forward(ClassNode logger, MethodNode method) {
    method.visitVarInsn(ALOAD, 0);
    method.visitFieldInsn(GETFIELD, logger.name, "name", "Ljava/lang/String;");
    for (int slot = 3; slot <= 6; slot++) {
      method.visitVarInsn(ALOAD, slot);
    }
    method.visitMethodInsn(
        INVOKESTATIC,
        Type.getInternalName(SimulatedLog.class),
        "append",
        "(Ljava/lang/String;Ljava/lang/Object;Ljava/lang/String;[Ljava/lang/Object;Ljava/lang/Throwable;)V",
        false);
    method.visitInsn(RETURN);
  }
}
