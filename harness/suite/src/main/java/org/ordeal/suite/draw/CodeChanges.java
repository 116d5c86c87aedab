package org.ordeal.suite.draw;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.reflect.AccessFlag;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.suite.draw.CallGraph.MethodName;

/**
 * The difference of a build to its baseline. Immutable.
 *
 * @param methods changed or new, in order of their names
 */
public record CodeChanges(List<ChangedMethod> methods) {
  private static final Comparator<ChangedMethod> BY_NAME =
      Comparator.comparing(ChangedMethod::owner).thenComparing(ChangedMethod::name);

  /** The changes of a build that has no baseline. */
  public static final CodeChanges NONE = new CodeChanges(List.of());

  public CodeChanges {
    methods = methods.stream().sorted(BY_NAME).toList();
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
            .map(method -> graph.describe(method, !has(baseline, method)))
            .filter(
                method ->
                    !BuildSettings.isConfiguration(method.owner()) || !method.read().isEmpty())
            .toList());
  }

  /** Returns the changed method that has a place; empty if its method has not changed. */
  public Optional<ChangedMethod> methodOf(CodePlace place) {
    var wanted =
        new ChangedMethod(
            place.type(), place.method(), false, Set.of(), Set.of(), Set.of(), List.of());
    int index = Collections.binarySearch(methods, wanted, BY_NAME);
    return index < 0 ? Optional.empty() : Optional.of(methods.get(index));
  }

  /** Returns the internal names of the classes that have a changed method. */
  public Set<String> classNames() {
    return methods.stream().map(ChangedMethod::owner).collect(Collectors.toUnmodifiableSet());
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

  private static boolean has(BuildClasses build, MethodName method) {
    return build.find(method.owner()).map(ClassModel::methods).orElse(List.of()).stream()
        .anyMatch(one -> name(one).equals(method.name()));
  }

  private static String name(MethodModel method) {
    return method.methodName().stringValue();
  }

  /** Returns a method without all that moves when another method of its class changes. */
  private static List<String> body(MethodModel method) {
    Map<Label, Integer> labels = new HashMap<>();
    int instructions = 0;
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      if (element instanceof LabelTarget target) {
        labels.put(target.label(), instructions);
      }
      instructions += element instanceof Instruction ? 1 : 0;
    }
    String lock = method.flags().has(AccessFlag.SYNCHRONIZED) ? "synchronized" : "";
    return Stream.concat(
            Stream.of(name(method), method.methodType().stringValue(), lock),
            BuildClasses.instructions(method).stream().map(one -> text(one, labels)))
        .map(part -> part.replaceAll("\\$\\d+", "\\$"))
        .toList();
  }

  /** Takes for each label the number of instructions before it. */
  private static String text(Instruction instruction, Map<Label, Integer> labels) {
    return switch (instruction) {
      case BranchInstruction branch -> branch.opcode() + " " + labels.get(branch.target());
      case LoadInstruction load -> "load " + load.slot();
      case StoreInstruction store -> "store " + store.slot();
      case InvokeInstruction call -> call.owner().asInternalName() + call.name() + call.type();
      case FieldInstruction field -> field.opcode() + field.name().stringValue();
      case ConstantInstruction constant -> String.valueOf(constant.constantValue());
      case IncrementInstruction increment -> "+" + increment.constant();
      default -> instruction.opcode().name();
    };
  }
}
