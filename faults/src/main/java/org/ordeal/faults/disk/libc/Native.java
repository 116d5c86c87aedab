package org.ordeal.faults.disk.libc;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;

/** Looks up functions of the C library and reads their {@code errno}. */
final class Native {
  private static final Linker LINKER = Linker.nativeLinker();
  private static final StructLayout CAPTURE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      CAPTURE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

  /** Memory for the errno of calls: one for each thread, so that a call allocates nothing. */
  private static final ThreadLocal<MemorySegment> STATE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(CAPTURE));

  private Native() {}

  static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
    return LINKER.downcallHandle(
        LINKER.defaultLookup().findOrThrow(name),
        FunctionDescriptor.of(result, arguments),
        Linker.Option.captureCallState("errno"));
  }

  static MethodHandle variadic(String name, FunctionDescriptor descriptor, int firstVariadic) {
    return LINKER.downcallHandle(
        LINKER.defaultLookup().findOrThrow(name),
        descriptor,
        Linker.Option.captureCallState("errno"),
        Linker.Option.firstVariadicArg(firstVariadic));
  }

  /** A downcall that leaves its errno in {@code state}. */
  interface Call {
    long invoke(MemorySegment state) throws Throwable;
  }

  /** A downcall whose arguments, such as strings, need memory for as long as it runs. */
  interface ArenaCall {
    int invoke(MemorySegment state, Arena arena) throws Throwable;
  }

  /** Returns the result of a call, or the negated errno where it is negative. */
  static long callLong(Call call) {
    MemorySegment state = state();
    try {
      return result(call.invoke(state), state);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /** As {@link #callLong}, for a function that returns an {@code int}. */
  static int call(Call call) {
    return (int) callLong(call);
  }

  static int callWithArena(ArenaCall call) {
    try (Arena arena = Arena.ofConfined()) {
      return call(state -> call.invoke(state, arena));
    }
  }

  static MemorySegment state() {
    return STATE.get();
  }

  /** The result, or the negated errno where it is negative. */
  static long result(long returned, MemorySegment state) {
    return returned < 0 ? -(int) ERRNO.get(state, 0L) : returned;
  }

  static int result(int returned, MemorySegment state) {
    return returned < 0 ? -(int) ERRNO.get(state, 0L) : returned;
  }

  /** A C string with one byte for each char. */
  static MemorySegment string(Arena arena, String latin1) {
    return arena.allocateFrom(latin1, StandardCharsets.ISO_8859_1);
  }

  /** A downcall throws nothing of its own; whatever comes is an error of ours. */
  static AssertionError unexpected(Throwable thrown) {
    return new AssertionError("A call of the C library threw.", thrown);
  }
}
