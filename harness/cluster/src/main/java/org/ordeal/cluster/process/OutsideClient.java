package org.ordeal.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Throttle;

/**
 * A client node that stands for programs of the user. It has links to the cluster, which faults can
 * cut. It has a process only between {@link #run} and {@link #release}. Thread-safe.
 */
public final class OutsideClient implements ClusterNode {
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Passes each line of its input on to the processes of a session as a signal, and kills them when
   * the input ends. That happens also if this JVM is killed.
   */
  private static final String GUARD =
      """
      session() { grep -lsE "\\) . [0-9]+ [0-9]+ $0 " /proc/[0-9]*/stat | cut -d/ -f3; }
      while read -r name; do kill -s $name $(session); done
      kill -s KILL -- -$0 $(session)
      """;

  /** One life of the program, which leads a session. */
  private record GuardedProcess(Process process, Process guard) {}

  /** Actions around a fault that ends the program. */
  public interface ProgramHooks {
    /** Runs before the signal, which is SIGTERM if it is graceful. */
    default void ending(boolean graceful) throws InterruptedException {}

    /** Runs once it is dead; it has hung if it outlived the grace period of SIGTERM. */
    default void ended(boolean hung) throws InterruptedException {}

    default void awaitWork(Duration timeout) throws InterruptedException {}
  }

  private volatile ProgramHooks hooks = new ProgramHooks() {};
  private final PlannedNode member;
  private final Path directory;
  private volatile @Nullable ProcessBuilder program;
  private volatile @Nullable GuardedProcess life;
  private volatile boolean down;

  /** Creates it; the directory has the hosts file that leads to its links. */
  OutsideClient(PlannedNode member, Path directory) {
    this.member = member;
    this.directory = directory;
  }

  /**
   * Starts a program in the working directory of this JVM, with more variables than this JVM has.
   */
  public synchronized void run(List<String> command, Map<String, String> environment)
      throws FaultException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of("setsid"), command.stream()).toList());
    builder.environment().putAll(environment);
    program =
        builder
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(directory.resolve(LogTail.CONSOLE).toFile()));
    down = true;
    start();
  }

  public void setHooks(ProgramHooks others) {
    hooks = others;
  }

  /** Sends a signal, such as {@code STOP}, to the program's session. */
  public void signal(String name) {
    GuardedProcess last = life;
    if (last != null) {
      new PrintStream(last.guard.getOutputStream(), true, UTF_8).println(name);
    }
  }

  /** Kills the program and its children for good. */
  public synchronized void release() {
    GuardedProcess last = life;
    if (last != null) {
      killAll(last, family(last));
    }
    program = null;
    life = null;
    down = false;
  }

  /** Returns whether the program has ended, and no fault has ended it. */
  public synchronized boolean endedEarly() {
    return !down && exitCode().isPresent();
  }

  @Override
  public PlannedNode member() {
    return member;
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public Path store() {
    return directory;
  }

  /**
   * Returns {@code GONE} only under a fault: nobody is to restart a program that {@link
   * #endedEarly}.
   */
  @Override
  public NodeState state() {
    return down ? NodeState.GONE : NodeState.RUNNING;
  }

  @Override
  public String stateEvidence() {
    GuardedProcess last = life;
    return last != null
        ? last.process.toString()
        : "it stands for programs that Ordeal did not start";
  }

  @Override
  public OptionalLong pid() {
    GuardedProcess last = life;
    return last != null && last.process.isAlive()
        ? OptionalLong.of(last.process.pid())
        : OptionalLong.empty();
  }

  @Override
  public OptionalInt exitCode() {
    GuardedProcess last = life;
    return last != null && !last.process.isAlive()
        ? OptionalInt.of(last.process.exitValue())
        : OptionalInt.empty();
  }

  @Override
  public void kill() throws FaultException, InterruptedException {
    stop(Duration.ZERO);
  }

  /**
   * Gives the children the grace period too: a script may end long before the program that it
   * started.
   */
  @Override
  public synchronized void stop(Duration grace) throws FaultException, InterruptedException {
    GuardedProcess last = life;
    if (last == null || endedEarly()) {
      throw refused();
    }
    down = true;
    hooks.ending(grace.isPositive());
    List<ProcessHandle> family = family(last);
    BooleanSupplier gone =
        () ->
            !last.process.isAlive()
                && family.stream()
                    .flatMap(one -> ProcStat.read(one.pid()).stream())
                    .allMatch(one -> one.nodeState() == NodeState.GONE);
    boolean hung = false;
    try {
      if (grace.isPositive()) {
        signal("TERM");
        hung = !Polling.until(grace, gone);
      }
    } finally {
      killAll(last, family);
    }
    if (!Polling.until(KILL_TIMEOUT, gone)) {
      throw new FaultException("The program on %s has outlived SIGKILL.".formatted(name()));
    }
    hooks.ended(hung);
  }

  /** Returns the process and its descendants, of which some may have left its group. */
  private static List<ProcessHandle> family(GuardedProcess life) {
    return Stream.concat(Stream.of(life.process.toHandle()), life.process.descendants()).toList();
  }

  private static void killAll(GuardedProcess life, List<ProcessHandle> family) {
    new PrintStream(life.guard.getOutputStream(), false, UTF_8).close();
    family.forEach(ProcessHandle::destroyForcibly);
    life.guard.onExit().join();
  }

  @Override
  public synchronized void start() throws FaultException {
    try {
      if (down && program != null) {
        Process process = program.start();
        life =
            new GuardedProcess(
                process,
                new ProcessBuilder("setsid", "sh", "-c", GUARD, Long.toString(process.pid()))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        down = false;
      }
    } catch (IOException e) {
      throw new FaultException("The program cannot be started: %s.".formatted(e.getMessage()), e);
    }
  }

  @Override
  public void pause() throws FaultException {
    throw refused();
  }

  @Override
  public Throttle throttle(double share) throws FaultException {
    throw refused();
  }

  private FaultException refused() {
    return new FaultException(
        "%s stands for your own clients: Ordeal does not start or stop them. Faults of the network reach them."
            .formatted(member.name()));
  }

  @Override
  public void resume() {
    // It never was paused.
  }

  @Override
  public boolean awaitServing(Duration timeout) throws InterruptedException {
    hooks.awaitWork(timeout);
    return true;
  }

  @Override
  public List<String> lastLogLines(int maxLines) {
    return LogTail.of(directory, maxLines);
  }
}
