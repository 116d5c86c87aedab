package org.ordeal.cluster.simulation.host;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.ordeal.cluster.systems.CodePlace;

/**
 * Notes the lines and branches that a trial passes in some classes.
 *
 * <p>A probe only sets a flag of the worker, and never stands between the two last instructions of
 * a counted loop. So it adds no place where threads switch, and a seed gives the same history with
 * and without probes. JaCoCo's probes would not: they add jumps and a static field to each class.
 */
public final class CodeProbes {

  /** With probes, a longer method could exceed the 64 KiB of a class file. */
  private static final int MAX_INSTRUCTIONS = 10_000;

  private static final List<CodePlace> PLACES = new ArrayList<>();

  /** Has room for all builds of a worker, even if each class of them is watched. */
  private static final boolean[] PASSED = new boolean[1 << 22];

  private CodeProbes() {}

  /** Is called by each probe. */
  public static void pass(int place) {
    PASSED[place] = true;
  }

  /** Returns the places that were passed since the last call. */
  public static synchronized List<CodePlace> take() {
    List<CodePlace> places =
        IntStream.range(0, PLACES.size()).filter(i -> PASSED[i]).mapToObj(PLACES::get).toList();
    Arrays.fill(PASSED, 0, PLACES.size(), false);
    return places;
  }

  static void addTo(ClassNode type) {
    for (MethodNode method : type.methods) {
      if (method.instructions.size() <= MAX_INSTRUCTIONS) {
        addTo(type, method);
      }
    }
  }

  private static void addTo(ClassNode type, MethodNode method) {
    InsnList code = method.instructions;
    // Indexes, not sets of instructions: all identity hashes are equal in a simulating JVM.
    BitSet starts = new BitSet();
    for (AbstractInsnNode instruction : code) {
      if (instruction instanceof JumpInsnNode jump) {
        starts.set(code.indexOf(jump.label));
        starts.set(code.indexOf(jump) + 1);
      }
    }
    BitSet handlers = new BitSet();
    method.tryCatchBlocks.forEach(block -> handlers.set(code.indexOf(block.handler)));

    AbstractInsnNode[] all = code.toArray();
    Map<Integer, Integer> branches = new HashMap<>();
    int line = 0;
    boolean due = true;
    boolean beginsHandler = false;
    for (int i = 0; i < all.length; i++) {
      due |= starts.get(i);
      beginsHandler |= handlers.get(i);
      if (all[i] instanceof LineNumberNode number) {
        line = number.line;
        due = true;
      } else if (all[i].getOpcode() >= 0) {
        // A handler may cover its own first instruction, and a call there stops the compilers.
        if (due && !(beginsHandler && all[i].getOpcode() == Opcodes.ASTORE)) {
          int branch = branches.merge(line, 1, Integer::sum) - 1;
          code.insertBefore(all[i], probe(new CodePlace(type.name, method.name, line, branch)));
          due = false;
        }
        beginsHandler = false;
      }
    }
  }

  private static synchronized InsnList probe(CodePlace place) {
    assert PLACES.size() < PASSED.length : "too many watched places";
    InsnList call = new InsnList();
    call.add(new LdcInsnNode(PLACES.size()));
    call.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, Type.getInternalName(CodeProbes.class), "pass", "(I)V"));
    PLACES.add(place);
    return call;
  }
}
