package org.ordeal.suite.draw;

import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.format.TextFiles;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.runner.plan.GivenProperties;

/**
 * Reads the settings of a build from the byte code of its configuration classes, so that a new
 * switch is tried without a change here. An instance of such a class would have defaults that
 * depend on the machine, and a seed must give the same trial everywhere.
 */
final class BuildSettings {
  /** Apache's servers call the setter of each key in their file on these classes. */
  private static final Pattern APACHE =
      Pattern.compile(
          "org/apache/rocketmq/(common/(Broker|Controller|Jraft|namesrv/Namesrv)"
              + "|store/config/MessageStore|remoting/netty/Netty(Server|Client))Config");

  /** It reads each key by a call such as {@code number("key", default, min, max)}. */
  private static final String REFERENCE = "org/ordeal/broker/node/BrokerSettings";

  private static final List<ValueRule> RULES =
      TextFiles.resource(BuildSettings.class, "settings.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" = ", 2))
          .map(cells -> new ValueRule(Pattern.compile(cells[0]), List.of(cells[1].split(" "))))
          .toList();

  private record ValueRule(Pattern names, List<String> values) {}

  private enum ValueType {
    SWITCH,
    NUMBER,
    TEXT
  }

  /**
   * A key as the build declares it.
   *
   * @param usual its default; 1 or 0 for a switch, and null if it is text or computed
   */
  private record Declared(String name, ValueType type, @Nullable Long usual, long min, long max) {}

  private BuildSettings() {}

  static boolean isConfiguration(String className) {
    return APACHE.matcher(className).matches();
  }

  /** Returns the settings that a trial may set, by name. */
  static List<Setting> of(BuildClasses build) {
    Stream<Declared> ofApache =
        build.names().stream()
            .filter(BuildSettings::isConfiguration)
            .flatMap(name -> build.find(name).stream())
            .flatMap(BuildSettings::fields);
    Stream<Declared> ofReference =
        build.find(REFERENCE).stream()
            .flatMap(type -> type.methods().stream())
            .flatMap(method -> calls(BuildClasses.instructions(method)).stream());
    Map<String, Setting> settings = new TreeMap<>();
    for (Declared key : Stream.concat(ofApache, ofReference).toList()) {
      List<String> values = values(key);
      if (!values.isEmpty()) {
        settings.putIfAbsent(key.name, new Setting(key.name, key.type != ValueType.NUMBER, values));
      }
    }
    return List.copyOf(settings.values());
  }

  private static Stream<Declared> fields(ClassModel type) {
    Map<String, Optional<Long>> assigned = new HashMap<>();
    Set<String> methods = new HashSet<>();
    for (MethodModel method : type.methods()) {
      methods.add(method.methodName().stringValue());
      List<Instruction> code =
          method.methodName().equalsString("<init>")
              ? BuildClasses.instructions(method)
              : List.of();
      for (int i = 2; i < code.size(); i++) {
        if (code.get(i) instanceof FieldInstruction put && put.opcode() == Opcode.PUTFIELD) {
          boolean plain = code.get(i - 2).opcode() == Opcode.ALOAD_0;
          assigned.put(
              put.name().stringValue(), plain ? number(code.get(i - 1)) : Optional.empty());
        }
      }
    }
    List<Declared> keys = new ArrayList<>();
    for (FieldModel field : type.fields()) {
      String name = field.fieldName().stringValue();
      String descriptor = field.fieldType().stringValue();
      ValueType kind =
          switch (descriptor) {
            case "Z" -> ValueType.SWITCH;
            case "I", "J" -> ValueType.NUMBER;
            default -> ValueType.TEXT;
          };
      if (methods.contains("set" + Character.toUpperCase(name.charAt(0)) + name.substring(1))) {
        Long usual = assigned.getOrDefault(name, Optional.of(0L)).orElse(null);
        long max = descriptor.equals("I") ? Integer.MAX_VALUE : Long.MAX_VALUE;
        keys.add(new Declared(name, kind, usual, 0, max));
      }
    }
    return keys.stream();
  }

  private static List<Declared> calls(List<Instruction> code) {
    List<Declared> keys = new ArrayList<>();
    for (int i = 0; i < code.size(); i++) {
      if (code.get(i) instanceof ConstantInstruction text
          && text.constantValue() instanceof String name) {
        List<Long> arguments =
            code.stream()
                .skip(i + 1L)
                .map(BuildSettings::number)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
        String called =
            code.get(i + 1 + arguments.size()) instanceof InvokeInstruction call
                ? call.name().stringValue()
                : "";
        if (called.equals("flag") && arguments.size() == 1) {
          keys.add(new Declared(name, ValueType.SWITCH, arguments.getFirst(), 0, 1));
        } else if (called.matches("number|large") && arguments.size() == 3) {
          keys.add(
              new Declared(
                  name, ValueType.NUMBER, arguments.get(0), arguments.get(1), arguments.get(2)));
        }
      }
    }
    return keys;
  }

  private static Optional<Long> number(Instruction instruction) {
    return instruction instanceof ConstantInstruction constant
            && constant.constantValue() instanceof Number number
        ? Optional.of(number.longValue())
        : Optional.empty();
  }

  private static Optional<List<String>> listed(String name) {
    return RULES.stream()
        .filter(rule -> rule.names.matcher(name).matches())
        .map(ValueRule::values)
        .findFirst();
  }

  static Map<String, String> companions(String name) {
    return listed(name).orElse(List.of()).stream()
        .filter(word -> word.startsWith("+"))
        .map(word -> word.substring(1).split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static List<String> values(Declared key) {
    Optional<List<String>> listed = listed(key.name);
    if (GivenProperties.decided(key.name)
        || Secrets.isSecret(key.name)
        || listed.equals(Optional.of(List.of("-")))) {
      return List.of();
    }
    return switch (key.type) {
      case SWITCH ->
          key.usual == null ? List.of("true", "false") : List.of(String.valueOf(key.usual == 0));
      case TEXT ->
          listed.orElse(List.of()).stream().filter(word -> word.matches("[a-zA-Z].*")).toList();
      case NUMBER ->
          listed.orElse(List.of("/2", "*2")).stream()
              .flatMap(word -> evaluate(word, key.usual).stream())
              .filter(value -> value >= key.min && value <= key.max && !value.equals(key.usual))
              .map(String::valueOf)
              .toList();
    };
  }

  /** A default of 0 or less usually means "off", and has no useful multiple. */
  private static Optional<Long> evaluate(String word, @Nullable Long usual) {
    if (word.matches("\\d+")) {
      return Optional.of(Long.parseLong(word));
    }
    if (usual == null || usual <= 0 || usual > Integer.MAX_VALUE || !word.matches("[/*]\\d+")) {
      return Optional.empty();
    }
    long factor = Long.parseLong(word.substring(1));
    return Optional.of(word.startsWith("/") ? Math.max(1, usual / factor) : usual * factor);
  }
}
