package org.ordeal.suite.draw;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls among the methods of a build, and the settings that they read. Immutable. */
final class CallGraph {
  /** A method that reads more settings builds a server, and says nothing about one feature. */
  private static final int MAX_NEAR_READS = 12;

  /** A class that is used behind more switches serves many features. */
  private static final int MAX_GUARDS = 4;

  /** Instructions after the test of a switch that count as behind it: a few statements. */
  private static final int GUARDED_INSTRUCTIONS = 48;

  /** Levels of callees whose settings are near, as long as those are no more than so many. */
  private static final int CALLEE_LEVELS = 3;

  private static final int MAX_NEAR = 40;

  /** Code that more methods of one level call serves many subsystems. */
  private static final int MAX_CALLERS = 12;

  /** From a queue's files to the processor of a request. */
  private static final int CALLER_LEVELS = 4;

  /** A method without its parameters: overloads count as one. */
  record MethodName(String owner, String name) {
    boolean ofConfiguration() {
      return BuildSettings.isConfiguration(owner);
    }
  }

  private final SetMultimap<MethodName, MethodName> callees = HashMultimap.create();
  private final SetMultimap<MethodName, MethodName> callers = HashMultimap.create();
  private final SetMultimap<MethodName, String> fields = HashMultimap.create();

  /** By class: the getters whose results other classes test just before they call it. */
  private final SetMultimap<String, MethodName> guards = HashMultimap.create();

  /** By class: its superclass and its interfaces. */
  private final SetMultimap<String, String> supertypes = HashMultimap.create();

  private final SetMultimap<String, String> subtypes = HashMultimap.create();

  CallGraph(BuildClasses build) {
    for (String owner : build.names()) {
      ClassModel type = build.find(owner).orElseThrow();
      type.methods().forEach(method -> index(owner, method));
      Stream.concat(type.superclass().stream(), type.interfaces().stream())
          .forEach(above -> supertypes.put(owner, above.asInternalName()));
    }
    var _ = Multimaps.invertFrom(supertypes, subtypes);
  }

  private void index(String owner, MethodModel method) {
    MethodName caller = new MethodName(owner, method.methodName().stringValue());
    List<Instruction> code = BuildClasses.instructions(method);
    for (int i = 0; i < code.size(); i++) {
      if (code.get(i) instanceof InvokeInstruction call
          && !call.owner().asInternalName().startsWith("java/")) {
        MethodName called =
            new MethodName(call.owner().asInternalName(), call.name().stringValue());
        callees.put(caller, called);
        callers.put(called, caller);
        if (called.ofConfiguration()
            && call.type().equalsString("()Z")
            && code.get(i + 1) instanceof BranchInstruction) {
          guard(owner, called, code.subList(i, Math.min(code.size(), i + GUARDED_INSTRUCTIONS)));
        }
      } else if (code.get(i) instanceof InvokeDynamicInstruction lambda) {
        indexLambda(caller, lambda);
      } else if (code.get(i) instanceof FieldInstruction field
          && field.opcode() == Opcode.GETFIELD
          && BuildSettings.isConfiguration(field.owner().asInternalName())) {
        fields.put(caller, field.name().stringValue());
      }
    }
  }

  /** A method that makes a lambda or a method reference counts as its caller. */
  private void indexLambda(MethodName maker, InvokeDynamicInstruction lambda) {
    for (ConstantDesc argument : lambda.bootstrapArgs()) {
      if (argument instanceof DirectMethodHandleDesc body && !body.owner().isArray()) {
        String owner = body.owner().descriptorString().replaceAll("^L|;$", "");
        MethodName called = new MethodName(owner, body.methodName());
        callees.put(maker, called);
        callers.put(called, maker);
      }
    }
  }

  private void guard(String owner, MethodName getter, List<Instruction> behind) {
    for (Instruction instruction : behind) {
      if (instruction instanceof InvokeInstruction call
          && !call.owner().name().equalsString(owner)) {
        guards.put(call.owner().asInternalName(), getter);
      }
    }
  }

  /** Returns a method with the settings that may decide whether it runs, and how. */
  ChangedMethod describe(MethodName method, boolean isNew) {
    Set<String> read = reads(method, new HashSet<>());
    Set<String> before = switchesBefore(method.owner);
    read.addAll(before);
    Set<String> near = nearReads(callers.get(method));
    Set<MethodName> level = Set.of(method);
    for (int i = 0; i < CALLEE_LEVELS; i++) {
      level =
          level.stream()
              .flatMap(one -> callees.get(one).stream())
              .flatMap(this::possibleTargets)
              .filter(one -> !one.ofConfiguration())
              .collect(Collectors.toSet());
      Set<String> further = Sets.union(near, nearReads(level));
      if (i > 0 && further.size() > MAX_NEAR) {
        break;
      }
      near = Set.copyOf(further);
    }
    return new ChangedMethod(
        method.owner,
        method.name,
        isNew,
        before,
        read,
        Sets.difference(Sets.union(near, selectors(method)), read),
        routesTo(method));
  }

  /** Returns the switches behind which a class is used, unless they are many. */
  private Set<String> switchesBefore(String type) {
    Set<MethodName> getters = guards.get(type.replaceFirst("\\$.*", ""));
    return getters.stream()
        .filter(_ -> getters.size() <= MAX_GUARDS)
        .flatMap(getter -> reads(getter, new HashSet<>()).stream())
        .collect(Collectors.toSet());
  }

  /** Returns the switches that select another implementation of what a method calls. */
  private Set<String> selectors(MethodName method) {
    return callees.get(method).stream()
        .flatMap(callee -> possibleTargets(callee).skip(1))
        .flatMap(other -> switchesBefore(other.owner).stream())
        .collect(Collectors.toSet());
  }

  private Set<String> nearReads(Set<MethodName> methods) {
    return methods.stream()
        .map(one -> reads(one, new HashSet<>()))
        .filter(own -> own.size() <= MAX_NEAR_READS)
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  /** Returns a called method, and then the methods that override it. */
  private Stream<MethodName> possibleTargets(MethodName called) {
    Stream<MethodName> below =
        called.name.startsWith("<") || called.owner.startsWith("java/")
            ? Stream.empty()
            : subtypes.get(called.owner).stream()
                .flatMap(type -> possibleTargets(new MethodName(type, called.name)))
                .filter(callees::containsKey);
    return Stream.concat(Stream.of(called), below);
  }

  /** Returns the direct and indirect callers of a method, up to a level that has too many. */
  private List<String> routesTo(MethodName method) {
    Set<MethodName> found = new HashSet<>();
    Set<MethodName> level = Set.of(method);
    for (int i = 0; i < CALLER_LEVELS; i++) {
      level =
          level.stream()
              .flatMap(this::possibleCallers)
              .filter(one -> !found.contains(one) && !one.equals(method))
              .collect(Collectors.toSet());
      if (level.size() > MAX_CALLERS) {
        break;
      }
      found.addAll(level);
    }
    return found.stream().map(one -> one.owner + "." + one.name).sorted().toList();
  }

  /** A call names the type of its variable, which may be an interface of the method's class. */
  private Stream<MethodName> possibleCallers(MethodName method) {
    Stream<MethodName> inherited =
        method.name.startsWith("<")
            ? Stream.empty()
            : supertypes.get(method.owner).stream()
                .flatMap(above -> possibleCallers(new MethodName(above, method.name)));
    return Stream.concat(callers.get(method).stream(), inherited);
  }

  /** Follows the getters, since {@code isEnableRocksDBStore} reads {@code storeType}. */
  private Set<String> reads(MethodName method, Set<MethodName> visited) {
    Set<String> names = new HashSet<>(fields.get(method));
    for (MethodName called : callees.get(method)) {
      if (called.ofConfiguration() && visited.add(called)) {
        names.addAll(reads(called, visited));
      }
    }
    return names;
  }
}
