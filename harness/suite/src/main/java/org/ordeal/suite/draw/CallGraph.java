package org.ordeal.suite.draw;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The calls among the methods of a build, and the settings that they read. Immutable. */
final class CallGraph {
  /** A method that reads more settings builds a server, and says nothing about one feature. */
  private static final int MAX_NEAR_READS = 12;

  /** A class that is used behind more switches serves many features. */
  private static final int MAX_GUARDS = 4;

  /** Instructions after the test of a switch that count as behind it: about two statements. */
  private static final int GUARDED_INSTRUCTIONS = 24;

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

  CallGraph(BuildClasses build) {
    for (String owner : build.names()) {
      build.find(owner).orElseThrow().methods().forEach(method -> index(owner, method));
    }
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
      } else if (code.get(i) instanceof FieldInstruction field
          && field.opcode() == Opcode.GETFIELD
          && BuildSettings.isConfiguration(field.owner().asInternalName())) {
        fields.put(caller, field.name().stringValue());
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
  ChangedMethod describe(MethodName method) {
    Set<String> read = reads(method, new HashSet<>());
    Set<MethodName> getters = guards.get(method.owner.replaceFirst("\\$.*", ""));
    if (getters.size() <= MAX_GUARDS) {
      getters.forEach(getter -> read.addAll(reads(getter, new HashSet<>())));
    }
    Set<String> near = new HashSet<>();
    for (MethodName neighbour : Sets.union(callers.get(method), callees.get(method))) {
      Set<String> own = reads(neighbour, new HashSet<>());
      near.addAll(own.size() <= MAX_NEAR_READS ? own : Set.of());
    }
    return new ChangedMethod(method.owner, method.name, read, Sets.difference(near, read));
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
