package org.ordeal.simulation.load;

import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.RETURN;

import java.util.function.Supplier;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** Puts the body of a method into {@code try} and {@code finally}. */
final class Brackets {

  private Brackets() {}

  static InsnList of(AbstractInsnNode... instructions) {
    InsnList list = new InsnList();
    for (AbstractInsnNode instruction : instructions) {
      list.add(instruction);
    }
    return list;
  }

  /** Makes a method run some instructions first, and others whenever it returns or throws. */
  static void around(MethodNode method, InsnList first, Supplier<InsnList> last) {
    InsnList code = method.instructions;
    for (AbstractInsnNode instruction : code.toArray()) {
      if (instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= RETURN) {
        code.insertBefore(instruction, last.get());
      }
    }
    LabelNode begin = new LabelNode();
    LabelNode failed = new LabelNode();
    code.insert(begin);
    code.insert(first);
    code.add(failed);
    code.add(last.get());
    code.add(new InsnNode(ATHROW));
    method.tryCatchBlocks.add(new TryCatchBlockNode(begin, failed, failed, null));
  }
}
