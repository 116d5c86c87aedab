package org.ordeal.cluster.process;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.HostsFile;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.runtime.NodeSoftware;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.ServerNode;
import org.ordeal.cluster.runtime.SignalThrottle;
import org.ordeal.cluster.runtime.Signals;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Throttle;

/** A node that is a process on this machine, usually a JVM. */
final class NodeProcess extends ServerNode {

  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(30);

  /** Variables of the harness that a node gets too; nothing else leaks in. */
  private static final List<String> INHERITED = List.of("PATH", "HOME", "LANG", "LC_ALL", "TZ");

  private final NodeSoftware software;
  private final Spawner spawner;
  private final ProcessRegister register;

  private volatile @Nullable Process process;
  private volatile @Nullable ProcStat identity;
  private final Object pausing = new Object();
  private volatile boolean paused;
  private volatile @Nullable CpuQuota quota;

  /**
   * Creates a node that has not been started yet.
   *
   * @param ports where it will listen, as the harness dials them; the one for clients first
   * @param clock its own clock in its directory; null for the machine's
   */
  NodeProcess(
      PlannedNode member,
      NodeSoftware software,
      Path directory,
      Path store,
      List<InetSocketAddress> ports,
      Spawner spawner,
      ProcessRegister register,
      @Nullable NodeClock clock) {
    super(member, directory, store, ports, clock);
    this.software = software;
    this.spawner = spawner;
    this.register = register;
  }

  @Override
  protected boolean readsHostsFile() {
    return !software.program().isForeign();
  }

  /** Returns whether it is seen to run without a way to resolve the names of nodes. */
  boolean lacksNames() {
    return software.program().isForeign() && pid().stream().anyMatch(NodeClock::isMissingIn);
  }

  @Override
  public NodeState state() {
    return stat().map(ProcStat::nodeState).orElse(NodeState.GONE);
  }

  @Override
  public String stateEvidence() {
    ProcStat known = identity;
    if (known == null) {
      return "it was never started";
    }
    Optional<ProcStat> now = stat();
    if (now.isEmpty() || now.get().nodeState() == NodeState.GONE) {
      awaitExit(Duration.ofSeconds(1));
      OptionalInt code = exitCode();
      return "/proc/%d is gone%s"
          .formatted(known.pid(), code.isPresent() ? ", exit code " + code.getAsInt() : "");
    }
    return "/proc/%d/stat says state %c".formatted(known.pid(), now.get().state());
  }

  /** Waits for the exit code: the JVM reaps the child shortly after its exit. */
  private void awaitExit(Duration timeout) {
    Process last = process;
    if (last != null) {
      try {
        last.waitFor(timeout);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns the kernel's data on this node's own process; empty where another has its pid now. */
  private Optional<ProcStat> stat() {
    ProcStat known = identity;
    return known == null
        ? Optional.empty()
        : ProcStat.read(known.pid()).filter(now -> now.startTicks() == known.startTicks());
  }

  @Override
  public OptionalLong pid() {
    return state() == NodeState.GONE
        ? OptionalLong.empty()
        : stat().map(now -> OptionalLong.of(now.pid())).orElse(OptionalLong.empty());
  }

  @Override
  public OptionalInt exitCode() {
    Process last = process;
    return last == null || last.isAlive() ? OptionalInt.empty() : OptionalInt.of(last.exitValue());
  }

  @Override
  public synchronized void kill() throws FaultException, InterruptedException {
    signal(Signals.KILL);
    await("be gone after SIGKILL", NodeState.GONE);
    reap();
  }

  @Override
  public synchronized void pause() throws FaultException, InterruptedException {
    boolean stopped;
    synchronized (pausing) {
      stopped = signal(Signals.STOP);
      paused = stopped;
    }
    if (!stopped) {
      throw new FaultException(
          "%s cannot be paused: %s.".formatted(member.name(), stateEvidence()));
    }
    await("be stopped after SIGSTOP", NodeState.PAUSED);
  }

  @Override
  public synchronized void resume() throws FaultException, InterruptedException {
    paused = false;
    if (state() == NodeState.PAUSED) {
      signal(Signals.CONTINUE);
      await("go on after SIGCONT", NodeState.RUNNING);
    }
  }

  @Override
  public Throttle throttle(double share) throws FaultException {
    Optional<CpuQuota> made = CpuQuota.make(member.name(), share);
    if (made.isEmpty()) {
      return new SignalThrottle(
          member.name(), share, () -> signal(Signals.STOP), this::resumeUnlessPaused);
    }
    CpuQuota wanted = made.get();
    synchronized (this) {
      try {
        quota = wanted;
        long pid = pid().orElse(-1);
        if (pid > 0) {
          wanted.add(pid);
        }
        return wanted;
      } catch (IOException e) {
        wanted.end();
        throw new FaultException(
            "%s could not be given a quota of processor time: %s."
                .formatted(member.name(), e.getMessage()),
            e);
      }
    }
  }

  /** Resumes a throttled process without taking the lock: it must run to shut down cleanly. */
  private void resumeUnlessPaused() {
    synchronized (pausing) {
      if (!paused) {
        signal(Signals.CONTINUE);
      }
    }
  }

  @Override
  public synchronized void stop(Duration grace) throws FaultException, InterruptedException {
    signal(Signals.CONTINUE);
    if (signal(Signals.TERMINATE) && !Polling.until(grace, () -> state() == NodeState.GONE)) {
      signal(Signals.KILL);
    }
    await("be gone after SIGTERM and SIGKILL", NodeState.GONE);
    reap();
  }

  @Override
  public synchronized void start() throws FaultException, InterruptedException {
    try {
      if (state() != NodeState.GONE) {
        return;
      }
      if (software.program().isForeign() && Files.isSymbolicLink(store())) {
        // An exploration turns the link to each image, and a broker may refuse a link as its store.
        String real = Files.readSymbolicLink(store()).toString();
        for (var file : software.program().files().entrySet()) {
          Files.writeString(
              directory.resolve(file.getKey()), file.getValue().replace(store().toString(), real));
        }
      }
      Process started = spawner.start(builder());
      process = started;
      ProcStat stat = ProcStat.read(started.pid()).orElse(null);
      identity = stat;
      paused = false;
      if (stat != null) {
        register.process(stat, member.name());
      }
      CpuQuota present = quota;
      if (present != null) {
        present.addIfActive(started.pid());
      }
    } catch (IOException e) {
      throw new FaultException(
          "%s could not be started: %s.".formatted(member.name(), e.getMessage()), e);
    }
  }

  @Override
  public synchronized String changeSystem(boolean upgraded) throws FaultException {
    return software.change(this, upgraded);
  }

  @Override
  public boolean dumpThreads() {
    // The signal ends a program that is no JVM.
    return !software.program().isForeign() && state() == NodeState.RUNNING && signal(Signals.QUIT);
  }

  @Override
  public void destroy() {
    stat().ifPresent(now -> Signals.KILL.send(now.pid()));
    // What still waits for a disk then ends when the disk is unmounted.
    awaitExit(SIGNAL_TIMEOUT);
  }

  private ProcessBuilder builder() {
    ProcessBuilder builder =
        new ProcessBuilder(
            software.program().isForeign() ? software.program().arguments() : javaCommand());
    builder.directory(directory.toFile());
    builder.environment().keySet().retainAll(INHERITED);
    if (clock != null) {
      builder.environment().putAll(NodeClock.environment(directory));
    }
    builder.environment().putAll(software.program().environment());
    builder.redirectErrorStream(true);
    builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    builder.redirectOutput(
        ProcessBuilder.Redirect.appendTo(directory.resolve(LogTail.CONSOLE).toFile()));
    return builder;
  }

  private List<String> javaCommand() {
    List<String> command = new ArrayList<>();
    command.add(
        software.program().javaHome().map(home -> home + "/bin/java").orElseGet(Machine::java));
    software.program().currentAotCache().ifPresent(cache -> command.add("-XX:AOTCache=" + cache));
    command.addAll(HostsFile.jvmFlags(member, directory));
    command.addAll(
        software
            .program()
            .javaArguments(directory, Machine.classPath(software.program().classPath())));
    return command;
  }

  private boolean signal(Signals signal) {
    return stat()
        .filter(now -> now.nodeState() != NodeState.GONE)
        .map(now -> signal.send(now.pid()))
        .orElse(false);
  }

  private void await(String what, NodeState wanted) throws FaultException, InterruptedException {
    await(what, SIGNAL_TIMEOUT, () -> state() == wanted);
  }

  /**
   * Waits until every thread has ended and the JVM has reaped the process. A thread that waits for
   * a disk which hangs may keep a killed process for as long.
   */
  private void reap() throws FaultException, InterruptedException {
    Process last = process;
    if (last != null && !last.waitFor(SIGNAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new FaultException(
          "%s was killed, but within %d s not all of its threads ended: one may wait for a disk that hangs."
              .formatted(member.name(), SIGNAL_TIMEOUT.toSeconds()));
    }
  }
}
