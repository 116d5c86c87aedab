package org.ordeal.simulation.patch;

import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.LLOAD;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.ordeal.simulation.hooks.ChanceHooks;
import org.ordeal.simulation.hooks.Diverts;
import org.ordeal.simulation.hooks.Guards;
import org.ordeal.simulation.hooks.Intercepts;
import org.ordeal.simulation.hooks.MappingHooks;
import org.ordeal.simulation.kernel.Reaches;
import org.ordeal.simulation.kernel.SimulatedThread;

/** Applies {@link Reaches}, {@link Diverts} and {@link Intercepts} to the classes of the JDK. */
final class JdkRewriter {

  private final Map<String, List<Hook>> stubsByOwner;
  private final Map<String, List<Hook>> diversionsByOwner;
  private final Map<String, List<Hook>> interceptionsByName;
  private final List<MethodNode> guards;
  private final Set<Hook> unused = new LinkedHashSet<>();

  /** Prepares to rewrite; the stubs among these classes get their bodies along the way. */
  JdkRewriter(List<ClassNode> kernel) {
    List<Hook> stubs = Hook.in(kernel, Reaches.class);
    List<Hook> diversions = Hook.in(kernel, Diverts.class);
    List<Hook> interceptions = new ArrayList<>(Hook.in(kernel, Intercepts.class));
    interceptions.sort(Comparator.comparing(hook -> hook.value("within").isEmpty()));
    List.of(stubs, diversions, interceptions).forEach(unused::addAll);
    stubsByOwner = stubs.stream().collect(Collectors.groupingBy(Hook::targetOwner));
    diversionsByOwner = diversions.stream().collect(Collectors.groupingBy(Hook::targetOwner));
    interceptionsByName = interceptions.stream().collect(Collectors.groupingBy(Hook::targetName));
    guards =
        kernel.stream()
            .filter(type -> type.name.equals(Type.getInternalName(Guards.class)))
            .flatMap(type -> type.methods.stream())
            .toList();
  }

  /** Returns the members that were named and not met. */
  List<String> missing() {
    return unused.stream().map(Hook::target).toList();
  }

  /** Rewrites a class, and returns whether it has changed. */
  boolean rewrite(ClassNode type) {
    boolean changed = addMembers(type);
    for (MethodNode method : type.methods) {
      changed |= intercept(type, method);
      for (Hook hook : diversionsByOwner.getOrDefault(type.name, List.of())) {
        if (names(hook, method) && method.instructions.size() > 0) {
          divert(method, hook);
          changed = true;
        }
      }
    }
    for (Hook stub : stubsByOwner.getOrDefault(type.name, List.of())) {
      type.access = opened(type.access);
      reach(type, stub);
      changed = true;
    }
    return changed;
  }

  private static boolean addMembers(ClassNode type) {
    switch (type.name) {
      case "java/lang/Thread" ->
          type.fields.add(
              new FieldNode(0, "simulated", Type.getDescriptor(SimulatedThread.class), null, null));
      case "java/lang/Class" -> {
        var hash = type.visitMethod(ACC_PUBLIC, "hashCode", "()I", null, null);
        hash.visitVarInsn(ALOAD, 0);
        hash.visitMethodInsn(
            INVOKESTATIC,
            Type.getInternalName(ChanceHooks.class),
            "hashOfClass",
            "(Ljava/lang/Class;)I",
            false);
        hash.visitInsn(IRETURN);
      }
      case "jdk/internal/misc/ScopedMemoryAccess" ->
          type.methods.stream()
              .filter(method -> (method.access & ACC_PUBLIC) != 0)
              .forEach(JdkRewriter::reportWrite);
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Such a method takes its sessions, its source if it copies, its target, and then a length. */
  private static void reportWrite(MethodNode method) {
    boolean copies = method.name.matches("copy(Swap)?Memory");
    boolean hasLength = copies || method.name.equals("setMemory");
    if (hasLength || method.name.matches("(put|getAnd|compareAnd|weakCompareAnd).*")) {
      int target = copies ? 6 : 2;
      MethodNode report = new MethodNode();
      report.visitVarInsn(ALOAD, target);
      report.visitVarInsn(LLOAD, target + 1);
      if (hasLength) {
        report.visitVarInsn(LLOAD, target + 3);
      } else {
        report.visitLdcInsn(widthOf(Type.getArgumentTypes(method.desc)[3]));
      }
      report.visitMethodInsn(
          INVOKESTATIC,
          Type.getInternalName(MappingHooks.class),
          "writing",
          "(Ljava/lang/Object;JJ)V",
          false);
      method.instructions.insert(report.instructions);
    }
  }

  private static long widthOf(Type value) {
    return switch (value.getSort()) {
      case Type.BOOLEAN, Type.BYTE -> 1;
      case Type.CHAR, Type.SHORT -> 2;
      default -> 4L * value.getSize();
    };
  }

  private static boolean names(Hook hook, MethodNode method) {
    boolean hasReceiver = (method.access & ACC_STATIC) == 0 && !method.name.equals("<init>");
    return method.name.equals(hook.targetName()) && hook.fits(hasReceiver, method.desc);
  }

  private boolean intercept(ClassNode type, MethodNode method) {
    boolean changed = false;
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof MethodInsnNode call) {
        for (Hook hook : interceptionsByName.getOrDefault(call.name, List.of())) {
          if (hook.replaces(call) && isWithin(hook, type.name + "." + method.name)) {
            method.instructions.insert(call, hook.callInPlaceOf(call.desc));
            method.instructions.remove(call);
            unused.remove(hook);
            changed = true;
            break;
          }
        }
      }
    }
    return changed;
  }

  private static boolean isWithin(Hook hook, String caller) {
    return hook.value("within")
        .map(all -> ((List<?>) all).stream().anyMatch(start -> caller.startsWith((String) start)))
        .orElse(true);
  }

  private void divert(MethodNode method, Hook hook) {
    Object name = hook.value("when").orElse("inTrial");
    MethodNode guard = guards.stream().filter(one -> one.name.equals(name)).findAny().orElseThrow();
    MethodNode prefix = new MethodNode();
    Label original = new Label();
    loadArguments(prefix, guard.desc, List.of());
    prefix.visitMethodInsn(
        INVOKESTATIC, Type.getInternalName(Guards.class), guard.name, guard.desc, false);
    prefix.visitJumpInsn(IFEQ, original);
    loadArguments(prefix, hook.method().desc, List.of());
    prefix.instructions.add(hook.callInPlaceOf(method.desc));
    prefix.visitInsn(Type.getReturnType(method.desc).getOpcode(IRETURN));
    prefix.visitLabel(original);
    method.instructions.insert(prefix.instructions);
    unused.remove(hook);
  }

  /** Loads the parameters of a descriptor, and casts the first ones to other types. */
  private static void loadArguments(MethodNode code, String descriptor, List<Type> casts) {
    Type[] parameters = Type.getArgumentTypes(descriptor);
    for (int i = 0, slot = 0; i < parameters.length; slot += parameters[i++].getSize()) {
      code.visitVarInsn(parameters[i].getOpcode(ILOAD), slot);
      if (i < casts.size() && !casts.get(i).equals(parameters[i])) {
        code.visitTypeInsn(CHECKCAST, casts.get(i).getInternalName());
      }
    }
  }

  private static int opened(int access) {
    return (access & ~(ACC_PRIVATE | ACC_PROTECTED)) | ACC_PUBLIC;
  }

  /** Writes the body of a stub; a field comes before a method of the same name. */
  private void reach(ClassNode type, Hook stub) {
    MethodNode body = stub.method();
    Type owner = Type.getObjectType(type.name);
    Type result = Type.getReturnType(body.desc);
    var field = type.fields.stream().filter(one -> one.name.equals(stub.targetName())).findAny();
    var method = type.methods.stream().filter(one -> names(stub, one)).findAny();
    if (field.isPresent()) {
      field.get().access = opened(field.get().access);
      loadArguments(body, body.desc, List.of(owner, Type.getType(field.get().desc)));
      int opcode = result.equals(Type.VOID_TYPE) ? PUTFIELD : GETFIELD;
      body.visitFieldInsn(opcode, type.name, field.get().name, field.get().desc);
    } else if (method.isPresent()) {
      method.get().access = opened(method.get().access);
      call(body, owner, method.get());
    } else {
      return;
    }
    body.visitInsn(result.getOpcode(IRETURN));
    body.access &= ~ACC_NATIVE;
    unused.remove(stub);
  }

  private static void call(MethodNode body, Type owner, MethodNode target) {
    List<Type> casts = new ArrayList<>(List.of(Type.getArgumentTypes(target.desc)));
    int opcode = INVOKESTATIC;
    if (target.name.equals("<init>")) {
      body.visitTypeInsn(NEW, owner.getInternalName());
      body.visitInsn(DUP);
      opcode = INVOKESPECIAL;
    } else if ((target.access & ACC_STATIC) == 0) {
      casts.addFirst(owner);
      opcode = INVOKEVIRTUAL;
    }
    casts.replaceAll(cast -> isNameable(cast, owner) ? cast : Type.getType(Object.class));
    loadArguments(body, body.desc, casts);
    body.visitMethodInsn(opcode, owner.getInternalName(), target.name, target.desc, false);
  }

  /** Returns whether a stub may cast to a type; most of NIO's own are private to their package. */
  private static boolean isNameable(Type type, Type owner) {
    return type.equals(owner) || !type.getDescriptor().startsWith("Lsun/");
  }
}
