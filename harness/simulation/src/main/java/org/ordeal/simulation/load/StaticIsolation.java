package org.ordeal.simulation.load;

import static org.objectweb.asm.Opcodes.AALOAD;
import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.IALOAD;
import static org.objectweb.asm.Opcodes.IASTORE;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.IFNONNULL;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;
import static org.objectweb.asm.Opcodes.NEWARRAY;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.T_BOOLEAN;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.ordeal.simulation.kernel.ProcessStatics;

/**
 * Gives each process its own static fields. They move into an array of {@link ProcessStatics}, with
 * an accessor {@code $name} for each, and the former class initializer fills that array when a
 * process first uses the class. Enums and interfaces keep theirs: the JDK caches their constants.
 */
final class StaticIsolation {

  private static final String STATICS = Type.getInternalName(ProcessStatics.class);
  private static final String FIELDS = "$fields";
  private static final String GETS_FIELDS = "()[Ljava/lang/Object;";
  private static final String INITIALIZER = "$initialize";

  /** The descriptors of primitive types, in the order of the operands of {@code NEWARRAY}. */
  private static final String PRIMITIVES = "ZCFDBSIJ";

  private final LoadPolicy policy;
  private final Function<String, Optional<byte[]>> classFiles;
  private final Map<String, Optional<ClassNode>> outlines = new HashMap<>();

  StaticIsolation(LoadPolicy policy, Function<String, Optional<byte[]>> classFiles) {
    this.policy = policy;
    this.classFiles = classFiles;
  }

  void rewrite(ClassNode type) {
    type.methods.forEach(this::useAccessors);
    if (!isIsolated(type)) {
      return;
    }
    type.methods.forEach(method -> lockPerProcess(type, method));
    List<FieldNode> fields = type.fields.stream().filter(StaticIsolation::moves).toList();
    boolean hasInitializer = initializeAtFirstUse(type);
    if (hasInitializer || !fields.isEmpty()) {
      addFieldArray(type, fields, hasInitializer);
      for (int i = 0; i < fields.size(); i++) {
        addAccessors(type, fields.get(i), i);
      }
    }
  }

  private boolean isIsolated(ClassNode type) {
    return policy.isolates(type.name)
        && (type.access & (ACC_ENUM | ACC_INTERFACE | ACC_SYNTHETIC)) == 0;
  }

  private static boolean moves(FieldNode field) {
    return (field.access & ACC_STATIC) != 0 && field.value == null;
  }

  /** Returns whether a field has moved in the class that declares it, which may be a superclass. */
  private boolean hasMoved(String owner, String name) {
    if (owner.startsWith("java/") || !policy.isolates(owner)) {
      return false;
    }
    ClassNode type =
        outlines
            .computeIfAbsent(owner, _ -> classFiles.apply(owner).map(StaticIsolation::outline))
            .orElse(null);
    if (type == null) {
      return false;
    }
    for (FieldNode field : type.fields) {
      if (field.name.equals(name)) {
        return isIsolated(type) && moves(field);
      }
    }
    return hasMoved(type.superName, name);
  }

  private static ClassNode outline(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_CODE);
    type.methods.clear();
    return type;
  }

  private void useAccessors(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      int opcode = instruction.getOpcode();
      if ((opcode == GETSTATIC || opcode == PUTSTATIC)
          && instruction instanceof FieldInsnNode field
          && hasMoved(field.owner, field.name)) {
        String descriptor = opcode == GETSTATIC ? "()" + field.desc : "(" + field.desc + ")V";
        method.instructions.set(
            field, new MethodInsnNode(INVOKESTATIC, field.owner, "$" + field.name, descriptor));
      }
    }
  }

  private static MethodInsnNode lockOfClass() {
    return new MethodInsnNode(
        INVOKESTATIC, STATICS, "lockOf", "(Ljava/lang/Class;)Ljava/lang/Object;");
  }

  /** A killed process would hold the monitor of a class for ever, and all processes share it. */
  private static void lockPerProcess(ClassNode type, MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      // javac compiles "synchronized (Type.class)" to LDC, DUP, ASTORE and MONITORENTER.
      if (instruction instanceof LdcInsnNode constant
          && constant.cst instanceof Type
          && isLocked(constant)) {
        method.instructions.insert(constant, lockOfClass());
      }
    }
    int staticSynchronized = ACC_STATIC | ACC_SYNCHRONIZED;
    if ((method.access & staticSynchronized) == staticSynchronized
        && method.instructions.size() > 0) {
      method.access &= ~ACC_SYNCHRONIZED;
      type.version = Math.max(type.version & 0xffff, 49); // older ones have no class constants
      int lock = method.maxLocals++;
      Brackets.around(
          method,
          Brackets.of(
              new LdcInsnNode(Type.getObjectType(type.name)),
              lockOfClass(),
              new InsnNode(DUP),
              new VarInsnNode(ASTORE, lock),
              new InsnNode(MONITORENTER)),
          () -> Brackets.of(new VarInsnNode(ALOAD, lock), new InsnNode(MONITOREXIT)));
    }
  }

  private static boolean isLocked(AbstractInsnNode constant) {
    AbstractInsnNode next = constant.getNext();
    if (next.getOpcode() != DUP || next.getNext().getOpcode() != ASTORE) {
      return false;
    }
    AbstractInsnNode third = next.getNext().getNext();
    return third.getOpcode() == MONITORENTER
        || (third.getOpcode() == INVOKESTATIC && third.getNext().getOpcode() == MONITORENTER);
  }

  /** Turns the initializer into a method, and returns whether there is one. */
  private static boolean initializeAtFirstUse(ClassNode type) {
    Optional<MethodNode> initializer =
        type.methods.stream().filter(method -> method.name.equals("<clinit>")).findAny();
    if (initializer.isEmpty()) {
      return false;
    }
    initializer.get().name = INITIALIZER;
    initializer.get().access = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;
    Brackets.around(
        initializer.get(),
        Brackets.of(),
        () -> Brackets.of(new MethodInsnNode(INVOKESTATIC, STATICS, "endInitializer", "()V")));
    for (MethodNode method : type.methods) {
      boolean isEntry = (method.access & (ACC_STATIC | ACC_SYNTHETIC)) == ACC_STATIC;
      if (method.instructions.size() > 0 && (isEntry || method.name.equals("<init>"))) {
        method.instructions.insert(
            Brackets.of(
                new MethodInsnNode(INVOKESTATIC, type.name, FIELDS, GETS_FIELDS),
                new InsnNode(POP)));
      }
    }
    return true;
  }

  private static MethodVisitor addMethod(ClassNode type, String name, String descriptor) {
    return type.visitMethod(ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC, name, descriptor, null, null);
  }

  /** The rare part is a method of its own, so that the compiler inlines the common one. */
  private static void addFieldArray(ClassNode type, List<FieldNode> fields, boolean initializes) {
    int number = ProcessStatics.register();
    MethodVisitor get = addMethod(type, FIELDS, GETS_FIELDS);
    Label present = new Label();
    get.visitLdcInsn(number);
    get.visitMethodInsn(INVOKESTATIC, STATICS, "fieldsOf", "(I)[Ljava/lang/Object;", false);
    get.visitInsn(DUP);
    get.visitJumpInsn(IFNONNULL, present);
    get.visitInsn(POP);
    get.visitMethodInsn(INVOKESTATIC, type.name, "$makeFields", GETS_FIELDS, false);
    get.visitLabel(present);
    get.visitInsn(ARETURN);

    MethodVisitor make = addMethod(type, "$makeFields", GETS_FIELDS);
    make.visitLdcInsn(number);
    make.visitLdcInsn(fields.size());
    make.visitMethodInsn(
        INVOKESTATIC, STATICS, "beginInitializer", "(II)[Ljava/lang/Object;", false);
    for (int i = 0; i < fields.size(); i++) {
      if (isPrimitive(fields.get(i))) { // lives in an array of one element
        make.visitInsn(DUP);
        make.visitLdcInsn(i);
        make.visitInsn(ICONST_1);
        make.visitIntInsn(NEWARRAY, T_BOOLEAN + PRIMITIVES.indexOf(fields.get(i).desc));
        make.visitInsn(AASTORE);
      }
    }
    if (initializes) {
      make.visitMethodInsn(INVOKESTATIC, type.name, INITIALIZER, "()V", false);
    } else {
      make.visitMethodInsn(INVOKESTATIC, STATICS, "endInitializer", "()V", false);
    }
    make.visitInsn(ARETURN);
  }

  private static boolean isPrimitive(FieldNode field) {
    return field.desc.length() == 1;
  }

  private static void addAccessors(ClassNode type, FieldNode field, int index) {
    Type value = Type.getType(field.desc);
    MethodVisitor get = addMethod(type, "$" + field.name, "()" + field.desc);
    loadSlot(get, type, field, index);
    get.visitInsn(value.getOpcode(IALOAD));
    if (!isPrimitive(field)) {
      get.visitTypeInsn(CHECKCAST, value.getInternalName());
    }
    get.visitInsn(value.getOpcode(IRETURN));

    MethodVisitor set = addMethod(type, "$" + field.name, "(" + field.desc + ")V");
    loadSlot(set, type, field, index);
    set.visitVarInsn(value.getOpcode(ILOAD), 0);
    set.visitInsn(value.getOpcode(IASTORE));
    set.visitInsn(RETURN);
  }

  /** Loads the array and the index that hold a field. */
  private static void loadSlot(MethodVisitor code, ClassNode type, FieldNode field, int index) {
    code.visitMethodInsn(INVOKESTATIC, type.name, FIELDS, GETS_FIELDS, false);
    code.visitLdcInsn(index);
    if (isPrimitive(field)) {
      code.visitInsn(AALOAD);
      code.visitTypeInsn(CHECKCAST, "[" + field.desc);
      code.visitInsn(ICONST_0);
    }
  }
}
