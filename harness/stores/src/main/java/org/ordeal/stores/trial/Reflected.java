package org.ordeal.stores.trial;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An object of the release, whose public methods are found by name and number of parameters. */
record Reflected(Object target) {
  private record Signature(String name, int parameters) {}

  private static final ClassValue<Map<Signature, Method>> METHODS =
      new ClassValue<>() {
        @Override
        protected Map<Signature, Method> computeValue(Class<?> type) {
          Map<Signature, Method> methods = new HashMap<>();
          for (Method method : type.getMethods()) {
            methods.put(new Signature(method.getName(), method.getParameterCount()), method);
          }
          return methods;
        }
      };

  boolean has(String name, int parameters) {
    return METHODS.get(target.getClass()).containsKey(new Signature(name, parameters));
  }

  @Nullable Object call(String name, @Nullable Object... arguments)
      throws ReflectiveOperationException {
    Method method = METHODS.get(target.getClass()).get(new Signature(name, arguments.length));
    if (method == null) {
      throw new NoSuchMethodException(target.getClass().getName() + "." + name);
    }
    return method.invoke(target, arguments);
  }

  Reflected get(String name, @Nullable Object... arguments) throws ReflectiveOperationException {
    return new Reflected(Objects.requireNonNull(call(name, arguments), name));
  }

  long number(String name, @Nullable Object... arguments) throws ReflectiveOperationException {
    return ((Number) get(name, arguments).target).longValue();
  }

  Map<?, ?> map(String name) throws ReflectiveOperationException {
    return Map.copyOf((Map<?, ?>) get(name).target);
  }

  /** Returns a field that the object's own class declares. */
  @Nullable Object field(String name) throws ReflectiveOperationException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(target);
  }
}
