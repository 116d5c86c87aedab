package org.ordeal.simulation.kernel;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The static fields of one process: an array for each isolated class. All processes and trials
 * share the classes, and so the compiled code. Rewritten classes call the static methods.
 */
public final class ProcessStatics {

  /** Isolated classes with static state that one JVM can load. */
  private static final int MAX_CLASSES = 1 << 14;

  static final ProcessStatics NOBODYS = new ProcessStatics();

  private static ProcessStatics present = NOBODYS;
  private static Object[] @Nullable [] presentFields = NOBODYS.fields;
  private static int classes;

  private final Object[] @Nullable [] fields = new Object[MAX_CLASSES][];
  private final Map<Class<?>, Object> locks = new HashMap<>();

  static void use(ProcessStatics statics) {
    present = statics;
    presentFields = statics.fields;
  }

  static void useNobodys() {
    use(NOBODYS);
  }

  /** Returns the number of a class that is being loaded. */
  public static synchronized int register() {
    if (classes == MAX_CLASSES) {
      throw new IllegalStateException("One simulation has loaded too many builds.");
    }
    return classes++;
  }

  /** Returns the fields of a class; null if this process has not initialized it. */
  @SuppressWarnings("NullAway")
  public static Object @Nullable [] fieldsOf(int type) {
    return presentFields[type];
  }

  /** Makes the fields of a class before its initializer runs; {@link #endInitializer} follows. */
  @SuppressWarnings("NullAway")
  public static Object[] beginInitializer(int type, int count) {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      thread.beginUndisturbed(); // no other thread may see the class half initialized
    }
    Object[] made = new Object[count];
    presentFields[type] = made;
    return made;
  }

  public static void endInitializer() {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      thread.endUndisturbed();
    }
  }

  /** Returns what this process locks in place of a class, which all processes share. */
  public static Object lockOf(Class<?> type) {
    return SimulatedThread.current() == null
        ? type
        : present.locks.computeIfAbsent(type, _ -> new Object());
  }
}
