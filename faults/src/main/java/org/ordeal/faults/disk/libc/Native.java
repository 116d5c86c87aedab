package org.ordeal.faults.disk.libc;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Calls functions of the C library. The arguments give the signature: an {@code Integer} is an
 * {@code int}, a {@code Long} a {@code long}, a {@code MemorySegment} or a {@code long[]} a
 * pointer, and a {@code String} a C string with one byte for each char. Thread-safe.
 */
final class Native {

  private static final Linker LINKER = Linker.nativeLinker();
  private static final StructLayout CAPTURE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      CAPTURE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

  /** Functions with variable arguments, and the first of these. */
  private static final Map<String, Integer> VARIADIC = Map.of("open", 2, "ioctl", 2, "syscall", 1);

  /** Memory for the errno of calls: one for each thread. */
  private static final ThreadLocal<MemorySegment> STATE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(CAPTURE));

  /** By name; a function is linked at its first call, which saves the daemon's start the others. */
  private static final Map<String, MethodHandle> LINKED = new ConcurrentHashMap<>();

  private Native() {}

  /** Returns the {@code int} of a function, or the negated errno where it is negative. */
  static int call(String function, Object... arguments) {
    return (int) invoke(function, JAVA_INT, arguments);
  }

  /** As {@link #call}, for a function that returns a {@code long} or a pointer. */
  static long callLong(String function, Object... arguments) {
    return invoke(function, JAVA_LONG, arguments);
  }

  private static long invoke(String function, MemoryLayout result, Object[] arguments) {
    MethodHandle handle = LINKED.computeIfAbsent(function, _ -> link(function, result, arguments));
    try (Arena arena = Arena.ofConfined()) {
      for (int i = 0; i < arguments.length; i++) {
        arguments[i] =
            switch (arguments[i]) {
              case String text -> string(arena, text);
              case long[] values -> arena.allocateFrom(JAVA_LONG, values);
              case Object other -> other;
            };
      }
      MemorySegment state = STATE.get();
      long returned = (long) handle.invokeExact(state, arguments);
      return returned < 0 ? -(int) ERRNO.get(state, 0L) : returned;
    } catch (Throwable e) {
      // A downcall throws nothing of its own; whatever comes is an error of ours.
      throw new AssertionError("The call of " + function + " threw.", e);
    }
  }

  private static MethodHandle link(String function, MemoryLayout result, Object[] arguments) {
    MemoryLayout[] layouts =
        Stream.of(arguments)
            .map(
                one ->
                    one instanceof Integer ? JAVA_INT : one instanceof Long ? JAVA_LONG : ADDRESS)
            .toArray(MemoryLayout[]::new);
    Linker.Option[] options =
        Stream.concat(
                Stream.of(Linker.Option.captureCallState("errno")),
                Stream.ofNullable(VARIADIC.get(function)).map(Linker.Option::firstVariadicArg))
            .toArray(Linker.Option[]::new);
    return LINKER
        .downcallHandle(
            LINKER.defaultLookup().findOrThrow(function),
            FunctionDescriptor.of(result, layouts),
            options)
        .asSpreader(Object[].class, arguments.length)
        .asType(MethodType.methodType(long.class, MemorySegment.class, Object[].class));
  }

  /** A C string with one byte for each char. */
  static MemorySegment string(Arena arena, String latin1) {
    return arena.allocateFrom(latin1, StandardCharsets.ISO_8859_1);
  }
}
