package org.ordeal.checks.linearizability;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.ObjectModel;

/** The models by name: registers, logs and queues. */
public final class Models {

  /** By name: makes the model from that name and an initial value. */
  private static final Map<String, BiFunction<String, @Nullable Object, ObjectModel>> BUILT_IN =
      Map.of(
          "register", (name, first) -> new RegisterModel(name, false, false, first),
          "cas-register", (name, first) -> new RegisterModel(name, true, false, first),
          "cas-register-strict", (name, first) -> new RegisterModel(name, true, true, first),
          "log", (name, first) -> new LogModel(base(first)),
          "fifo-queue", (name, first) -> withoutInitial(new QueueModel(name, true), first),
          "unordered-queue", (name, first) -> withoutInitial(new QueueModel(name, false), first));

  private Models() {}

  /** All names, in alphabetical order. */
  public static Set<String> names() {
    return new TreeSet<>(BUILT_IN.keySet());
  }

  /** The names of the models that have an operation, in alphabetical order. */
  static List<String> with(String operation) {
    return names().stream()
        .filter(name -> find(name, null).operations().contains(operation))
        .toList();
  }

  /**
   * Finds a model.
   *
   * @param initial the value that a register holds, or the offset at which a log begins, before the
   *     first operation; null for none, or 0
   * @throws IllegalArgumentException if there is no such model, or it has no such initial value
   */
  public static ObjectModel find(String name, @Nullable Object initial) {
    var builtIn = BUILT_IN.get(name);
    if (builtIn != null) {
      return builtIn.apply(name, initial);
    }
    throw new IllegalArgumentException(
        "there is no model " + name + "; there are " + String.join(", ", names()));
  }

  private static long base(@Nullable Object initial) {
    if (initial == null) {
      return 0;
    }
    if (initial instanceof Long offset && offset >= 0) {
      return offset;
    }
    throw new IllegalArgumentException(
        "the initial value of a log is the offset at which it begins, not " + initial);
  }

  private static ObjectModel withoutInitial(ObjectModel model, @Nullable Object initial) {
    if (initial != null) {
      throw new IllegalArgumentException("model " + model.name() + " takes no initial value");
    }
    return model;
  }
}
