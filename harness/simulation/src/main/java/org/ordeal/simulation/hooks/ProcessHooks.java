package org.ordeal.simulation.hooks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.JdkFiles;
import org.ordeal.simulation.files.WatchedMemory;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** Gives each simulated process what a JVM has for itself, on a machine that never changes. */
public final class ProcessHooks {

  private static final long MEMORY_BYTES = 8L << 30;
  private static final long HEAP_BYTES = 1L << 30;

  private ProcessHooks() {}

  @Diverts("java/lang/System.getProperties")
  public static Properties properties() {
    return SimulatedProcess.current().properties();
  }

  @Diverts("java/lang/System.getProperty")
  public static @Nullable String property(String key) {
    return properties().getProperty(key);
  }

  @Diverts("java/lang/System.getProperty")
  public static @Nullable String property(String key, @Nullable String otherwise) {
    return properties().getProperty(key, otherwise);
  }

  @Diverts("java/lang/System.setProperty")
  public static @Nullable String setProperty(String key, String value) {
    return (String) properties().setProperty(key, value);
  }

  @Diverts("java/lang/System.clearProperty")
  public static @Nullable String clearProperty(String key) {
    return (String) properties().remove(key);
  }

  @Diverts("java/lang/System.getenv")
  public static Map<String, String> environment() {
    return SimulatedProcess.current().setup().environment();
  }

  @Diverts("java/lang/System.getenv")
  public static @Nullable String variable(String name) {
    return environment().get(name);
  }

  @Diverts(value = "java/lang/Runtime.exit", when = "inside")
  public static void exit(Runtime runtime, int code) {
    SimulatedProcess.current().exit(code);
  }

  @Diverts(value = "java/lang/Runtime.halt", when = "inside")
  public static void halt(Runtime runtime, int code) {
    SimulatedProcess.current().halt(code);
  }

  @Diverts("java/lang/Thread.getDefaultUncaughtExceptionHandler")
  public static Thread.@Nullable UncaughtExceptionHandler uncaughtHandler() {
    return SimulatedProcess.current().uncaughtHandler();
  }

  @Diverts("java/lang/Thread.setDefaultUncaughtExceptionHandler")
  public static void setUncaughtHandler(Thread.@Nullable UncaughtExceptionHandler handler) {
    SimulatedProcess.current().setUncaughtHandler(handler);
  }

  @Diverts("java/lang/Runtime.addShutdownHook")
  public static void addShutdownHook(Runtime runtime, Thread hook) {
    SimulatedProcess.current().shutdownHooks().add(hook);
  }

  @Diverts("java/lang/Runtime.removeShutdownHook")
  public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
    return SimulatedProcess.current().shutdownHooks().remove(hook);
  }

  @Diverts(value = "java/lang/ProcessHandleImpl.pid", when = "inside")
  public static long pid(Object handle) {
    return SimulatedProcess.current().pid();
  }

  @Replaces("java/lang/management/RuntimeMXBean.getName")
  public static String jvmName(Object bean) {
    return Guards.inTrial() ? SimulatedProcess.current().pid() + "@localhost" : "1@localhost";
  }

  @Diverts("java/lang/ProcessBuilder.start")
  @SuppressWarnings("DoNotCallSuggester")
  public static Process startChild(ProcessBuilder builder) throws IOException {
    throw new IOException("A simulated process cannot start " + builder.command() + ".");
  }

  @Replaces("com/sun/management/OperatingSystemMXBean.getTotalPhysicalMemorySize")
  public static long memoryBytes(Object bean) {
    return MEMORY_BYTES;
  }

  @Replaces("java/lang/Runtime.maxMemory")
  public static long maxHeapBytes(Runtime runtime) {
    return HEAP_BYTES;
  }

  @Replaces("java/lang/Runtime.totalMemory")
  public static long heapBytes(Runtime runtime) {
    return HEAP_BYTES;
  }

  @Replaces("java/lang/Runtime.freeMemory")
  public static long freeHeapBytes(Runtime runtime) {
    return HEAP_BYTES / 2;
  }

  /** Netty runs without {@code Unsafe} here, and programs ask it for addresses all the same. */
  @Replaces("io/netty/util/internal/PlatformDependent.directBufferAddress")
  public static long address(ByteBuffer buffer) {
    return JdkFiles.address(buffer);
  }

  /** Replaces {@link ByteBuffer#allocateDirect} in classes whose state ends with the process. */
  public static ByteBuffer allocateDirect(int capacity) {
    ByteBuffer buffer = ByteBuffer.allocateDirect(capacity);
    return Guards.inTrial() ? WatchedMemory.freedWithProcess(buffer) : buffer;
  }
}
