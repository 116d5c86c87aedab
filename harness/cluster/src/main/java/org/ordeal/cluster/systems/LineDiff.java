package org.ordeal.cluster.systems;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Finds the changed lines of a source file from its compiled classes.
 *
 * <p>Each line becomes the text of its instructions, without the numbers that a compiler assigns:
 * those of lines, constants, variables, lambdas, accessors and anonymous classes. Myers' algorithm
 * then compares the lines, as Git does. Code without line numbers is on line 0.
 */
final class LineDiff {
  private static final Pattern NUMBER = Pattern.compile("\\$\\d+");

  /**
   * One line of source code.
   *
   * @param code a set, since a compiler copies {@code finally} blocks and initializers of fields
   * @param targets the lines to which it jumps, and the handlers of a {@code try} block that it
   *     begins
   */
  private record CodeLine(int number, String method, Set<String> code, List<Integer> targets) {
    boolean matches(CodeLine other) {
      return method.equals(other.method) && code.equals(other.code);
    }
  }

  private final Map<Integer, CodeLine> byNumber = new TreeMap<>();

  /** The bodies by class and name. Before Java 11, nested classes use private members by them. */
  private final Map<String, String> accessors = new HashMap<>();

  private LineDiff(Collection<byte[]> classes) {
    List<CodeAttribute> bodies = new ArrayList<>();
    for (ClassModel type : Iterables.transform(classes, ClassFile.of()::parse)) {
      for (MethodModel method : type.methods()) {
        var body = method.findAttributes(Attributes.code());
        if (method.methodName().stringValue().startsWith("access$")) {
          String text = unnumbered(Iterables.filter(body.getFirst(), Instruction.class));
          accessors.put(type.thisClass().asInternalName() + method.methodName(), text);
        } else {
          bodies.addAll(body);
        }
      }
    }
    bodies.forEach(this::add);
  }

  /**
   * Returns the numbers of the lines that are new or changed, or that follow deleted statements.
   * Each argument is a class with its nested classes, and may be empty.
   *
   * @throws IllegalArgumentException if a class file is corrupt
   */
  static SortedSet<Integer> changed(Collection<byte[]> before, Collection<byte[]> after) {
    List<CodeLine> old = List.copyOf(new LineDiff(before).byNumber.values());
    List<CodeLine> now = List.copyOf(new LineDiff(after).byNumber.values());
    List<CodeLine> changed = new ArrayList<>();
    List<CodeLine> keptOld = new ArrayList<>(old);
    List<CodeLine> keptNow = new ArrayList<>(now);
    for (AbstractDelta<CodeLine> delta : DiffUtils.diff(old, now, CodeLine::matches).getDeltas()) {
      List<CodeLine> deleted = delta.getSource().getLines();
      keptOld.removeAll(deleted);
      keptNow.removeAll(delta.getTarget().getLines());
      changed.addAll(delta.getTarget().getLines());
      now.stream()
          .skip(delta.getTarget().getPosition())
          .limit(1)
          .filter(next -> deleted.stream().anyMatch(line -> line.method.equals(next.method)))
          .forEach(changed::add);
    }
    // A moved brace changes no instruction, only the unchanged line at which a jump lands.
    Map<Integer, Integer> shifted = new HashMap<>();
    Streams.forEachPair(
        keptOld.stream(), keptNow.stream(), (a, b) -> shifted.put(a.number, b.number));
    for (int i = 0; i < keptNow.size(); i++) {
      List<Integer> from = keptOld.get(i).targets.stream().distinct().map(shifted::get).toList();
      List<Integer> to = keptNow.get(i).targets.stream().distinct().toList();
      if (!from.equals(to) && !from.contains(null) && shifted.values().containsAll(to)) {
        changed.add(keptNow.get(i));
      }
    }
    return new TreeSet<>(Lists.transform(changed, CodeLine::number));
  }

  private void add(CodeAttribute code) {
    MethodModel method = code.parent().orElseThrow();
    String name = unnumbered(method.methodName());
    TreeMap<Integer, Integer> numbers = new TreeMap<>(Map.of(0, 0));
    code.findAttributes(Attributes.lineNumberTable()).stream()
        .flatMap(table -> table.lineNumbers().stream())
        .forEach(entry -> numbers.put(entry.startPc(), entry.lineNumber()));
    IntFunction<CodeLine> at =
        offset ->
            byNumber.computeIfAbsent(
                numbers.floorEntry(offset).getValue(),
                number -> new CodeLine(number, name, new HashSet<>(), new ArrayList<>()));
    Function<Label, CodeLine> labelled = label -> at.apply(code.labelToBci(label));
    Map<Integer, String> texts = new HashMap<>();
    int offset = 0;
    for (Instruction instruction : Iterables.filter(code, Instruction.class)) {
      CodeLine line = at.apply(offset);
      for (SwitchCase jump : jumps(instruction)) {
        line.code.add("case " + jump.caseValue());
        line.targets.add(labelled.apply(jump.target()).number);
      }
      texts.merge(numbers.floorKey(offset), text(instruction, code, offset), String::concat);
      offset += instruction.sizeInBytes();
    }
    texts.forEach((start, text) -> at.apply(start).code.add(text));
    for (ExceptionCatch block : code.exceptionHandlers()) {
      labelled.apply(block.handler()).code.add("catch " + block.catchType().map(ClassEntry::name));
      labelled.apply(block.tryStart()).targets.add(labelled.apply(block.handler()).number);
    }
    if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
      at.apply(0).code.add("synchronized");
    }
  }

  private static List<SwitchCase> jumps(Instruction instruction) {
    return switch (instruction) {
      case BranchInstruction branch -> List.of(SwitchCase.of(0, branch.target()));
      case TableSwitchInstruction table -> table.cases();
      case LookupSwitchInstruction table -> table.cases();
      default -> List.of();
    };
  }

  private String text(Instruction instruction, CodeAttribute code, int offset) {
    int next = offset + instruction.sizeInBytes();
    return switch (instruction) {
      case LoadInstruction load -> "load " + variable(code, load.slot(), next);
      case StoreInstruction store -> "store " + variable(code, store.slot(), next);
      case IncrementInstruction add -> "add " + add.constant() + variable(code, add.slot(), next);
      case ConstantInstruction constant -> constant.typeKind() + " " + constant.constantValue();
      case InvokeInstruction call ->
          accessors.getOrDefault(call.owner().asInternalName() + call.name(), unnumbered(call));
      default -> unnumbered(instruction);
    };
  }

  /** Returns the name of a variable, or its slot in a class that was compiled without names. */
  private static String variable(CodeAttribute code, int slot, int offset) {
    var tables = code.findAttributes(Attributes.localVariableTable());
    return tables.stream()
        .flatMap(table -> table.localVariables().stream())
        .filter(one -> one.slot() == slot)
        .filter(one -> one.startPc() <= offset && offset <= one.startPc() + one.length())
        .map(one -> one.name().stringValue())
        .findFirst()
        .orElse(tables.isEmpty() ? "#" + slot : "temporary");
  }

  private static String unnumbered(Object text) {
    return NUMBER.matcher(text.toString()).replaceAll("");
  }
}
