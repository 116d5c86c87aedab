package org.ordeal.simulation.patch;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * A static method of the simulation whose annotation names a member of another class.
 *
 * @param type internal name of the class that declares the method
 */
public record Hook(String type, MethodNode method, AnnotationNode annotation) {

  /** Types of parameters that stand for any type of the JDK which cannot be named. */
  private static final Set<String> STAND_INS =
      Set.of("java/lang/Object", "java/nio/file/Path", "java/lang/Thread");

  /** Returns the methods of some classes that have an annotation. */
  public static List<Hook> in(List<ClassNode> types, Class<?> annotation) {
    List<Hook> hooks = new ArrayList<>();
    for (ClassNode type : types) {
      for (MethodNode method : type.methods) {
        Objects.requireNonNullElse(method.invisibleAnnotations, List.<AnnotationNode>of()).stream()
            .filter(found -> found.desc.equals(Type.getDescriptor(annotation)))
            .forEach(found -> hooks.add(new Hook(type.name, method, found)));
      }
    }
    return hooks;
  }

  Optional<Object> value(String name) {
    for (int i = 0; i < annotation.values.size(); i += 2) {
      if (annotation.values.get(i).equals(name)) {
        return Optional.of(annotation.values.get(i + 1));
      }
    }
    return Optional.empty();
  }

  /** Returns the member that it names, as {@code a/b/Type.member}. */
  String target() {
    return (String) value("value").orElseThrow();
  }

  public String targetOwner() {
    return target().substring(0, target().indexOf('.'));
  }

  public String targetName() {
    return target().substring(target().indexOf('.') + 1);
  }

  /** Returns whether it takes the receiver, if there is one, and the arguments of a method. */
  boolean fits(boolean hasReceiver, String descriptor) {
    Type[] own = Type.getArgumentTypes(method.desc);
    Type[] theirs = Type.getArgumentTypes(descriptor);
    int shift = hasReceiver ? 1 : 0;
    return own.length == theirs.length + shift
        && IntStream.range(0, theirs.length).allMatch(i -> standsFor(own[i + shift], theirs[i]));
  }

  private static boolean standsFor(Type own, Type theirs) {
    if (own.equals(theirs)) {
      return true;
    }
    // Only Object stands for a public type of java.io or java.nio, or overloads would be confused.
    return own.getSort() == Type.OBJECT
        && theirs.getSort() == Type.OBJECT
        && STAND_INS.contains(own.getInternalName())
        && (own.getInternalName().equals("java/lang/Object")
            || theirs.getInternalName().startsWith("sun/"));
  }

  /** Returns whether it can take the place of a call. */
  public boolean replaces(MethodInsnNode call) {
    return call.name.equals(targetName())
        && (targetOwner().equals("*") || call.owner.equals(targetOwner()))
        && fits(call.getOpcode() != Opcodes.INVOKESTATIC, call.desc)
        && Type.getReturnType(call.desc).getSort() == Type.getReturnType(method.desc).getSort();
  }

  /** Returns instructions that call it, and leave a result of the type of another method's. */
  public InsnList callInPlaceOf(String descriptor) {
    InsnList call = new InsnList();
    call.add(new MethodInsnNode(Opcodes.INVOKESTATIC, type, method.name, method.desc));
    Type wanted = Type.getReturnType(descriptor);
    if (!wanted.equals(Type.getReturnType(method.desc))) {
      call.add(new TypeInsnNode(Opcodes.CHECKCAST, wanted.getInternalName()));
    }
    return call;
  }
}
