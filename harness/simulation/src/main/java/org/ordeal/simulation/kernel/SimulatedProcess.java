package org.ordeal.simulation.kernel;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One life of one program; a restart is another process. Only simulated threads may call it. */
public final class SimulatedProcess {

  private static final int KILLED = 137;
  private static final int TERMINATED = 143;

  /** The start of a program. */
  @FunctionalInterface
  public interface EntryPoint {
    void run() throws Exception;
  }

  final Set<SimulatedThread> threads = new LinkedHashSet<>();
  final Map<Long, StepBudget> budgets = new HashMap<>();
  final LatePollers pollers = new LatePollers();
  ProcessStatics statics = new ProcessStatics();
  @Nullable Tripwire tripwire;

  private final Kernel kernel;
  private final ProcessSetup setup;
  private final int pid;
  private final long key;
  private final Properties properties = new Properties();
  private final List<Thread> shutdownHooks = new ArrayList<>();
  private final Map<Long, Closeable> resources = new HashMap<>();
  private final Map<Class<?>, Object> services = new HashMap<>();
  private long resourcesAdded;
  private @Nullable List<SimulatedThread> held;
  private boolean exiting;
  private Thread.@Nullable UncaughtExceptionHandler uncaughtHandler;
  private OptionalInt exitCode = OptionalInt.empty();

  SimulatedProcess(Kernel kernel, ProcessSetup setup, int pid) {
    this.kernel = kernel;
    this.setup = setup;
    this.pid = pid;
    this.key = kernel.dice().rollNext(Keys.of(setup.name()));
    properties.putAll(kernel.systemProperties);
    properties.putAll(setup.properties());
    own(setup.console());
  }

  /** Returns the process of the calling thread. */
  public static SimulatedProcess current() {
    return SimulatedThread.caller().process;
  }

  /** Returns its own default handler of uncaught exceptions; null for none. */
  public Thread.@Nullable UncaughtExceptionHandler uncaughtHandler() {
    return uncaughtHandler;
  }

  public void setUncaughtHandler(Thread.@Nullable UncaughtExceptionHandler handler) {
    uncaughtHandler = handler;
  }

  void startMain(EntryPoint main) {
    spawn(
        "main",
        () -> {
          try {
            main.run();
          } catch (Exception | Error failure) {
            System.err.print("Exception in thread \"main\" ");
            (failure instanceof InvocationTargetException call
                    ? call.getTargetException()
                    : failure)
                .printStackTrace();
            exit(1);
          }
        });
  }

  private void spawn(String name, Runnable body) {
    Thread thread = new Thread(null, body, name, 0, false);
    thread.setContextClassLoader(setup.loader());
    kernel.start(this, thread);
  }

  public String name() {
    return setup.name();
  }

  public ProcessSetup setup() {
    return setup;
  }

  /** Returns its key for {@link Dice}, which follows from its name and the number of its life. */
  public long key() {
    return key;
  }

  public int pid() {
    return pid;
  }

  public Properties properties() {
    return properties;
  }

  public List<Thread> shutdownHooks() {
    return shutdownHooks;
  }

  /** Returns the threads that its program has started, and that are alive. */
  public List<SimulatedThread> threads() {
    return List.copyOf(threads);
  }

  /** Returns this process's one object of a type, which is made at the first call. */
  public <T> T service(Class<T> type, Supplier<T> maker) {
    Object service = services.get(type);
    if (service == null) {
      service = maker.get();
      services.put(type, service);
    }
    return type.cast(service);
  }

  /**
   * Closes something when this process ends, last things first. Closing must not wait.
   *
   * @return the key for {@link #disown}
   */
  public long own(Closeable resource) {
    resources.put(resourcesAdded, resource);
    return resourcesAdded++;
  }

  public void disown(long key) {
    resources.remove(key);
  }

  /** Freezes it, as SIGSTOP does. */
  public void pause() {
    if (held == null) {
      held = new ArrayList<>();
    }
  }

  /** Lets it go on, as SIGCONT does. */
  public void resume() {
    if (held != null) {
      kernel.resume(held);
      held = null;
    }
  }

  /** Keeps a thread that is ready until the process is resumed, if it is paused. */
  boolean holdsBack(SimulatedThread thread) {
    return held != null && held.add(thread);
  }

  /** Asks it to end, as SIGTERM does. */
  public void terminate() {
    if (!hasEnded()) {
      spawn("SIGTERM handler", () -> exit(TERMINATED));
    }
  }

  /** Ends it as SIGKILL does: no thread of it runs again. */
  public void kill() {
    halt(KILLED);
  }

  /** Runs the shutdown hooks on behalf of one of its threads, and ends it. Never returns. */
  public void exit(int code) {
    if (exiting) {
      throw Kernel.parkForEver();
    }
    exiting = true;
    List<Thread> hooks = List.copyOf(shutdownHooks);
    hooks.forEach(hook -> kernel.start(this, hook));
    for (Thread hook : hooks) {
      while (hook.isAlive()) {
        SimulatedThread.caller().delay(1_000_000);
      }
    }
    halt(code);
  }

  /** Ends it at once, and releases what it owns. Never returns to one of its own threads. */
  public void halt(int code) {
    if (hasEnded()) {
      return;
    }
    SimulatedThread caller = SimulatedThread.caller();
    exitCode = OptionalInt.of(code);
    threads.stream().filter(thread -> !thread.equals(caller)).forEach(SimulatedThread::bury);
    caller.beginUndisturbed();
    resources.keySet().stream().sorted().toList().reversed().forEach(this::release);
    caller.endUndisturbed();
    // Whoever still knows this process must not keep its heap alive.
    threads.clear();
    services.clear();
    shutdownHooks.clear();
    statics = ProcessStatics.NOBODYS;
    uncaughtHandler = null;
    tripwire = null;
    held = null;
    kernel.ended(this);
    if (caller.process.equals(this)) {
      throw Kernel.parkForEver();
    }
  }

  private void release(long key) {
    Closeable resource = resources.remove(key);
    try {
      if (resource != null) {
        resource.close();
      }
    } catch (IOException failure) {
      kernel.doubt("The simulator could not release a resource of " + name() + ": " + failure);
    }
  }

  public boolean hasEnded() {
    return exitCode.isPresent();
  }

  /** Returns how it has ended; empty while it lives. */
  public OptionalInt exitCode() {
    return exitCode;
  }

  @Override
  public int hashCode() {
    return pid;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }
}
