package org.ordeal.suite.draw;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.suite.draw.CallGraph.MethodName;

/**
 * The difference of a build to its baseline. Immutable.
 *
 * @param methods changed or new, in order of their names
 */
public record CodeChanges(List<ChangedMethod> methods) {
  /** The changes of a build that has no baseline. */
  public static final CodeChanges NONE = new CodeChanges(List.of());

  public CodeChanges {
    methods = List.copyOf(methods);
  }

  /** Compares two builds. Of a configuration class, only the methods that read a setting count. */
  public static CodeChanges between(BuildClasses build, BuildClasses baseline) {
    Set<MethodName> changed = changedMethods(build, baseline);
    if (changed.isEmpty()) {
      return NONE;
    }
    CallGraph graph = new CallGraph(build);
    return new CodeChanges(
        changed.stream()
            .map(graph::describe)
            .filter(
                method ->
                    !BuildSettings.isConfiguration(method.owner()) || !method.read().isEmpty())
            .sorted(Comparator.comparing(ChangedMethod::owner).thenComparing(ChangedMethod::name))
            .toList());
  }

  /** Returns whether changed code reads a setting, or lies behind it. */
  public boolean reads(String setting) {
    return methods.stream().anyMatch(method -> method.read().contains(setting));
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
}
