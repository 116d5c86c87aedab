package org.ordeal.detection;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javassist.CannotCompileException;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtField;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.CodeAttribute;
import javassist.expr.Expr;
import javassist.expr.ExprEditor;
import javassist.expr.FieldAccess;
import javassist.expr.MethodCall;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.UsageException;

/**
 * One change to a class. It must match exactly one place. Immutable.
 *
 * @param type binary name of the class, with {@code $} before a nested one
 * @param method its name, that of the class for a constructor; null only for {@code new-field}
 * @param at a {@link ForkSite}; after {@code call}, {@code read} and {@code write} follows a name
 * @param line in the published source; chooses among overloads and among equal expressions
 * @param code statements in Javassist's dialect of Java, or the declaration of the new field
 */
record ForkRule(
    @JsonProperty("class") String type,
    @Nullable String method,
    String at,
    @Nullable Integer line,
    String code) {

  /** Places for the code of a rule. */
  enum ForkSite implements Labeled {
    /** In place of a call of a method. */
    CALL,
    /** In place of a read of a field. */
    READ,
    /** In place of an assignment to a field. */
    WRITE,
    /** Before the method's first statement. */
    ENTRY,
    /** Before each return. */
    EXIT,
    /** Before the statement that begins in a line. */
    LINE,
    /** In place of the whole method. */
    BODY,
    /** Among the fields of the class. */
    NEW_FIELD
  }

  /**
   * Changes a class, so that the code runs while a fork is on. After an exception, the class may be
   * partly changed.
   *
   * @throws CannotCompileException if the code is wrong, or no place matches, or several do
   */
  void apply(CtClass target, String fork) throws CannotCompileException {
    String word = at.replaceFirst("^(call|read|write) .*", "$1");
    ForkSite site =
        UsageException.named("place", word, List.of(ForkSite.values()), ForkSite::label);
    String guard = "if (%s.enters(\"%s\")) ".formatted(ForkSwitch.class.getName(), fork);
    String block = guard + "{" + code + "\n}";
    // Javassist refuses code that drops a result only if the text has no $_ at all.
    String original = code.contains("$_") ? "$_ = $proceed($$);" : "$proceed($$);";
    switch (site) {
      case CALL, READ, WRITE -> replace(target, "{" + block + " else " + original + "}");
      case ENTRY -> only(target).insertBefore(block);
      case EXIT -> only(target).insertAfter(block);
      case BODY -> {
        String end = only(target).getSignature().endsWith(")V") ? "\nreturn;}" : "\n}";
        only(target).insertBefore(guard + "{" + code + end);
      }
      case NEW_FIELD -> target.addField(CtField.make(code, target));
      case LINE -> {
        if (line == null) {
          throw new CannotCompileException("'at: line' needs the field 'line'");
        }
        only(target).insertAt(line, block);
      }
    }
  }

  /** Returns the methods of the rule's name, with their lambdas, that have code in its line. */
  private List<CtBehavior> methods(CtClass target) {
    return Stream.of(target.getDeclaredBehaviors())
        .filter(each -> (each.getModifiers() & AccessFlag.BRIDGE) == 0)
        .filter(
            each ->
                each.getName().equals(method)
                    || each.getName().startsWith("lambda$" + method + "$"))
        .filter(each -> lines(each).anyMatch(number -> line == null || number == line))
        .toList();
  }

  private static IntStream lines(CtBehavior method) {
    CodeAttribute body = method.getMethodInfo2().getCodeAttribute();
    return IntStream.range(0, body == null ? 0 : body.getCodeLength())
        .map(method.getMethodInfo2()::getLineNumber);
  }

  private CtBehavior only(CtClass target) throws CannotCompileException {
    List<CtBehavior> found =
        methods(target).stream()
            .filter(each -> line != null || each.getName().equals(method))
            .toList();
    requireOne(found.stream().map(each -> each.getMethodInfo2().getLineNumber(0)).toList());
    return found.getFirst();
  }

  private void replace(CtClass target, String block) throws CannotCompileException {
    List<Integer> found = new ArrayList<>();
    ExprEditor editor =
        new ExprEditor() {
          @Override
          public void edit(MethodCall call) throws CannotCompileException {
            visit(call, ForkSite.CALL, call.getMethodName());
          }

          @Override
          public void edit(FieldAccess access) throws CannotCompileException {
            visit(
                access, access.isReader() ? ForkSite.READ : ForkSite.WRITE, access.getFieldName());
          }

          private void visit(Expr expression, ForkSite site, String name)
              throws CannotCompileException {
            if (at.equals(site.label() + " " + name)
                && (line == null || line == expression.getLineNumber())) {
              found.add(expression.getLineNumber());
              expression.replace(block);
            }
          }
        };
    for (CtBehavior each : methods(target)) {
      each.instrument(editor);
    }
    // The compiler copies a 'finally' block, and another fork a call, so one line is one place.
    requireOne(found.stream().distinct().toList());
  }

  private void requireOne(List<Integer> lines) throws CannotCompileException {
    if (lines.isEmpty()) {
      throw new CannotCompileException(
          "no method '%s' has a place '%s'%s"
              .formatted(method, at, line == null ? "" : " in line " + line));
    }
    if (lines.size() > 1) {
      throw new CannotCompileException(
          "it matches the lines %s; choose one with 'line'".formatted(lines));
    }
  }
}
