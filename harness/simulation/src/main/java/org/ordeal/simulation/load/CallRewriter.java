package org.ordeal.simulation.load;

import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITORENTER;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.ordeal.simulation.hooks.ProcessHooks;
import org.ordeal.simulation.hooks.Replaces;
import org.ordeal.simulation.hooks.ThreadHooks;
import org.ordeal.simulation.kernel.Keys;
import org.ordeal.simulation.patch.Hook;
import org.ordeal.simulation.patch.KernelClasses;

/** Applies {@link Replaces} to a program's class, and adds the places where its threads switch. */
final class CallRewriter {

  private final Map<String, List<Hook>> hooksByName =
      Hook.in(KernelClasses.read(), Replaces.class).stream()
          .collect(Collectors.groupingBy(Hook::targetName));

  /** Returns a call of a method of {@link ThreadHooks}. */
  static MethodInsnNode threadHook(String name, String descriptor) {
    return new MethodInsnNode(
        INVOKESTATIC, Type.getInternalName(ThreadHooks.class), name, descriptor);
  }

  void rewrite(ClassNode type, LoadPolicy policy) {
    boolean isolated = policy.isolates(type.name);
    for (MethodNode method : type.methods) {
      if (isolated) {
        addSwitches(type, method);
      }
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (instruction instanceof MethodInsnNode call && call.getOpcode() != INVOKESPECIAL) {
          replace(method, call, isolated);
        } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
          replaceReference(lambda);
        }
      }
    }
  }

  private Optional<Hook> hookFor(MethodInsnNode call) {
    List<Hook> hooks = hooksByName.get(call.name);
    return hooks == null
        ? Optional.empty()
        : hooks.stream().filter(hook -> hook.replaces(call)).findFirst();
  }

  private void replace(MethodNode method, MethodInsnNode call, boolean isolated) {
    Optional<Hook> hook = hookFor(call);
    if (hook.isPresent()) {
      method.instructions.insert(call, hook.get().callInPlaceOf(call.desc));
      method.instructions.remove(call);
    } else if (isolated
        && call.owner.equals("java/nio/ByteBuffer")
        && call.name.equals("allocateDirect")) {
      call.owner = Type.getInternalName(ProcessHooks.class);
    }
  }

  /** Replaces a reference to a static method, such as {@code System::nanoTime}. */
  private void replaceReference(InvokeDynamicInsnNode lambda) {
    if (lambda.bsmArgs.length > 1
        && lambda.bsmArgs[1] instanceof Handle target
        && target.getTag() == H_INVOKESTATIC) {
      hookFor(
              new MethodInsnNode(
                  INVOKESTATIC, target.getOwner(), target.getName(), target.getDesc()))
          .ifPresent(
              hook ->
                  lambda.bsmArgs[1] =
                      new Handle(
                          H_INVOKESTATIC,
                          hook.type(),
                          hook.method().name,
                          hook.method().desc,
                          false));
    }
  }

  private static void addSwitches(ClassNode type, MethodNode method) {
    InsnList code = method.instructions;
    // Indexes, not a set of the labels passed: all identity hashes are equal in this JVM.
    List<JumpInsnNode> loops = new ArrayList<>();
    for (AbstractInsnNode instruction : code) {
      if (instruction instanceof JumpInsnNode jump
          && code.indexOf(jump.label) < code.indexOf(jump)
          && !(jump.getPrevious() instanceof IincInsnNode)) {
        loops.add(jump);
      }
    }
    for (JumpInsnNode jump : loops) {
      code.insertBefore(jump, new LdcInsnNode(type.name + "." + method.name));
      code.insertBefore(jump, threadHook("looped", "(Ljava/lang/String;)V"));
    }
    addPreemptions(type, method);
  }

  /** Keys a place by its method, its kind and its turn: other code of the class may change. */
  private static void addPreemptions(ClassNode type, MethodNode method) {
    // The compiler numbers lambdas through the whole class.
    long within = Keys.of(Keys.of(type.name), Keys.withoutDigits(method.name));
    Map<String, Integer> turns = new HashMap<>();
    InsnList code = method.instructions;
    for (AbstractInsnNode instruction : code.toArray()) {
      if (instruction.getOpcode() == MONITORENTER
          || (instruction instanceof MethodInsnNode call && isRacy(call))) {
        String kind = instruction instanceof MethodInsnNode call ? call.name : "synchronized";
        long place = Keys.of(within + Keys.of(kind), turns.merge(kind, 1, Integer::sum));
        code.insertBefore(instruction, new LdcInsnNode(place));
        code.insertBefore(instruction, threadHook("mayPreempt", "(J)V"));
      }
    }
  }

  private static boolean isRacy(MethodInsnNode call) {
    return switch (call.name) {
      case "nanoTime", "currentTimeMillis" -> call.owner.equals("java/lang/System");
      case "lock", "lockInterruptibly", "tryLock" ->
          call.owner.startsWith("java/util/concurrent/locks/");
      case "compareAndSet" -> call.owner.startsWith("java/util/concurrent/atomic/");
      default -> false;
    };
  }
}
