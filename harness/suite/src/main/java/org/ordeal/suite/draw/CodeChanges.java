package org.ordeal.suite.draw;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The methods in which a build differs from its baseline, and the settings behind which they lie.
 * Immutable.
 *
 * @param methods changed or new, such as {@code CommitLog.asyncPutMessage}; in order
 * @param read the names of the fields of configuration classes that these methods read
 * @param near those that only their direct callers and callees read
 */
public record CodeChanges(List<String> methods, Set<String> read, Set<String> near) {
  /** The changes of a build that has no baseline. */
  public static final CodeChanges NONE = new CodeChanges(List.of(), Set.of(), Set.of());

  /** A method that reads more settings builds a server, and says nothing about one feature. */
  private static final int MAX_NEAR_READS = 12;

  /** A method without its parameters: overloads count as one. */
  private record MethodName(String owner, String name) {
    boolean ofConfiguration() {
      return BuildSettings.isConfiguration(owner);
    }
  }

  public CodeChanges {
    methods = List.copyOf(methods);
    read = Set.copyOf(read);
    near = Set.copyOf(near);
  }

  /** Compares two builds. */
  public static CodeChanges between(BuildClasses build, BuildClasses baseline) {
    Set<MethodName> changed = changedMethods(build, baseline);
    SetMultimap<MethodName, MethodName> calls = HashMultimap.create();
    SetMultimap<MethodName, String> fields = HashMultimap.create();
    for (String owner : changed.isEmpty() ? Set.<String>of() : build.names()) {
      build.find(owner).orElseThrow().methods().forEach(one -> index(owner, one, calls, fields));
    }
    Set<String> read = new HashSet<>();
    Set<String> near = new HashSet<>();
    changed.forEach(method -> read.addAll(reads(method, calls, fields, new HashSet<>())));
    for (Map.Entry<MethodName, MethodName> call : calls.entries()) {
      if (changed.contains(call.getKey()) != changed.contains(call.getValue())) {
        MethodName neighbour = changed.contains(call.getKey()) ? call.getValue() : call.getKey();
        Set<String> own = reads(neighbour, calls, fields, new HashSet<>());
        near.addAll(own.size() <= MAX_NEAR_READS ? own : Set.of());
      }
    }
    near.removeAll(read);
    List<String> names =
        changed.stream()
            .filter(method -> !method.ofConfiguration() && !method.name.startsWith("<"))
            .map(method -> method.owner.replaceFirst(".*/", "") + "." + method.name)
            .distinct()
            .sorted()
            .toList();
    return new CodeChanges(names, read, near);
  }

  private static Set<MethodName> changedMethods(BuildClasses build, BuildClasses baseline) {
    Set<MethodName> changed = new HashSet<>();
    for (String owner : build.names()) {
      if (!build.hasSame(owner, baseline)) {
        Set<List<String>> before = new HashSet<>();
        baseline.find(owner).map(ClassModel::methods).orElse(List.of()).stream()
            .map(CodeChanges::body)
            .forEach(before::add);
        build.find(owner).orElseThrow().methods().stream()
            .filter(method -> !before.contains(body(method)))
            .forEach(method -> changed.add(new MethodName(owner, name(method))));
      }
    }
    return changed;
  }

  private static String name(MethodModel method) {
    return method.methodName().stringValue();
  }

  /** Returns a method without all that moves when another method of its class changes. */
  private static List<String> body(MethodModel method) {
    return Stream.concat(
            Stream.of(name(method), method.methodType().stringValue()),
            BuildClasses.instructions(method).stream().map(CodeChanges::text))
        .map(part -> part.replaceAll("\\$\\d+", "\\$"))
        .toList();
  }

  private static String text(Instruction instruction) {
    return switch (instruction) {
      case InvokeInstruction call -> call.owner().asInternalName() + call.name() + call.type();
      case FieldInstruction field -> field.opcode() + field.name().stringValue();
      case ConstantInstruction constant -> String.valueOf(constant.constantValue());
      case IncrementInstruction increment -> "+" + increment.constant();
      default -> instruction.opcode().name();
    };
  }

  private static void index(
      String owner,
      MethodModel method,
      SetMultimap<MethodName, MethodName> calls,
      SetMultimap<MethodName, String> fields) {
    MethodName caller = new MethodName(owner, name(method));
    for (Instruction instruction : BuildClasses.instructions(method)) {
      if (instruction instanceof InvokeInstruction call
          && !call.owner().asInternalName().startsWith("java/")) {
        calls.put(caller, new MethodName(call.owner().asInternalName(), call.name().stringValue()));
      } else if (instruction instanceof FieldInstruction field
          && field.opcode() == Opcode.GETFIELD
          && BuildSettings.isConfiguration(field.owner().asInternalName())) {
        fields.put(caller, field.name().stringValue());
      }
    }
  }

  /** Follows the getters, since {@code isEnableRocksDBStore} reads {@code storeType}. */
  private static Set<String> reads(
      MethodName method,
      SetMultimap<MethodName, MethodName> calls,
      SetMultimap<MethodName, String> fields,
      Set<MethodName> visited) {
    Set<String> names = new HashSet<>(fields.get(method));
    for (MethodName called : calls.get(method)) {
      if (called.ofConfiguration() && visited.add(called)) {
        names.addAll(reads(called, calls, fields, visited));
      }
    }
    return names;
  }
}
