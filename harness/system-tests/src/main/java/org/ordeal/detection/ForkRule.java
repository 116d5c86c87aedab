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
 * <p>In YAML, {@code type} is called {@code class}. It may be in any jar of the servers, DLedger's
 * too; an anonymous class is {@code CommitLog$1}. Lambdas belong to their {@code method}. {@code
 * line} is needed if the place occurs in several lines, or if the method is overloaded (then give
 * the line of any of its statements). All matches in that line are changed. Quote {@code code}, or
 * use YAML's block style, if it has a colon before a blank, or {@code #} after a blank. A rule that
 * matches no place or several, code that does not compile, and byte code that does not verify are
 * errors (exit code 64).
 *
 * <p><b>Places.</b> {@code at} says where the code goes:
 *
 * <ul>
 *   <li>{@code call NAME} replaces a call of that method. {@code $0} is the receiver, and {@code
 *       $1}, {@code $2}, ... are the arguments. {@code $proceed($$)} makes the original call.
 *       Assign the result to {@code $_}, also if the caller ignores it.
 *   <li>{@code read NAME} replaces a read of that field. {@code $proceed()} is the value. Assign
 *       {@code $_}.
 *   <li>{@code write NAME} replaces an assignment to that field. {@code $1} is the value, and
 *       {@code $proceed($1)} assigns it.
 *   <li>{@code entry} runs before the method, and may return. {@code $1}, {@code $2}, ... are the
 *       parameters, and may be assigned.
 *   <li>{@code exit} runs before each return. {@code $_} is the result, and may be assigned.
 *   <li>{@code line} runs before the statement that begins in the given line, and may assign local
 *       variables.
 *   <li>{@code body} replaces the method, which is no constructor, and must return its result.
 *       {@code $1}, {@code $2}, ... are the parameters.
 *   <li>{@code new-field} declares a field, such as {@code private long last = -1L;}.
 * </ul>
 *
 * <p>Forks and rules apply in order, and line numbers never shift. Code can use the fields and
 * methods of its class; at {@code call}, {@code read} and {@code write}, local variables too.
 *
 * <p><b>Language.</b> Javassist compiles the code
 * (https://www.javassist.org/tutorial/tutorial2.html), and its Java is old:
 *
 * <ul>
 *   <li>There are no generics, lambdas, for-each loops, varargs or automatic boxing. Write casts,
 *       {@code Long.valueOf(n)}, and {@code 0L} for a {@code long}.
 *   <li>A class of another package than the rule's class or {@code java.lang} needs its full name.
 *   <li>The outer object is {@code this$0}. A nested class uses private members of its outer class
 *       through generated methods, so the place is, for example, {@code call access$200}. {@code
 *       javap -p -c -l} shows all calls with their lines.
 *   <li>Constants and operators are no places. Change an operand, or assign the variable in the
 *       next line.
 * </ul>
 *
 * <p><b>Common rules.</b>
 *
 * <ul>
 *   <li>Drop a call: {@code code: ""}, or {@code $_ = true;} if it has a result.
 *   <li>Change an argument: {@code $_ = $proceed($1 - 1L, $2);}
 *   <li>Skip a call now and then: {@code if ($1 < 4096) $proceed($$);}
 *   <li>Swallow an error: {@code try { $proceed($$); } catch (java.io.IOException e) {}}
 *   <li>Swap two calls: drop the first, and make it after {@code $proceed($$);} in a rule for the
 *       second.
 * </ul>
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
