package org.ordeal.explore.recovery;

import com.google.common.base.Throwables;
import java.beans.Expression;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Calls classes that the harness is not compiled against. What they throw, and a class or method
 * that a release lacks, is the cause of an {@link IllegalStateException}.
 *
 * @param prefix of the names of all these classes
 */
record Reflection(ClassLoader loader, String prefix) {

  /** Returns the first of these classes that exists; releases move them. */
  Class<?> type(String... names) {
    for (String name : names) {
      Class<?> type = Class.forName(loader.getUnnamedModule(), prefix + name);
      if (type != null) {
        return type;
      }
    }
    throw new IllegalStateException("There is no class " + prefix + names[0]);
  }

  Object create(String name, @Nullable Object... arguments) {
    return call(type(name), "new", arguments);
  }

  /**
   * Calls a public method, or a static one of a class; returns an empty text for null or void.
   *
   * <p>The callee's loader is the context loader meanwhile. A library may look for its services at
   * any call, and would find those of the harness.
   */
  static Object call(Object target, String method, @Nullable Object... arguments) {
    Thread thread = Thread.currentThread();
    ClassLoader ofCaller = thread.getContextClassLoader();
    Class<?> callee = target instanceof Class<?> type ? type : target.getClass();
    thread.setContextClassLoader(Objects.requireNonNullElse(callee.getClassLoader(), ofCaller));
    try {
      return Objects.requireNonNullElse(new Expression(target, method, arguments).getValue(), "");
    } catch (Exception e) {
      throw new IllegalStateException(method, e);
    } finally {
      thread.setContextClassLoader(ofCaller);
    }
  }

  /** Returns the root cause of a failed call, and the place where it was thrown. */
  static String describe(Throwable failure) {
    Throwable cause = Throwables.getRootCause(failure);
    StackTraceElement[] trace = cause.getStackTrace();
    return cause + (trace.length == 0 ? "" : " at " + trace[0]);
  }
}
