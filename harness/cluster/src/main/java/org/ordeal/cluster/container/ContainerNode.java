package org.ordeal.cluster.container;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Frame;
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
import java.util.function.BooleanSupplier;
import org.apache.commons.io.IOUtils;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.ServerNode;
import org.ordeal.cluster.runtime.SignalThrottle;
import org.ordeal.cluster.runtime.Signals;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Throttle;
import org.testcontainers.containers.GenericContainer;

/** A node that is a container. */
final class ContainerNode extends ServerNode {
  private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(20);

  private final GenericContainer<?> container;
  private final Engine engine;
  private @Nullable ResultCallback<Frame> console;

  /**
   * Creates a node that has not been started yet.
   *
   * @param directory on this machine; the container has it at {@code /data}
   * @param ports where it will listen, as the harness dials them
   * @param container described, not created
   * @param clock its own clock in its directory; null for the machine's
   */
  ContainerNode(
      PlannedNode member,
      Path directory,
      List<InetSocketAddress> ports,
      GenericContainer<?> container,
      Engine engine,
      @Nullable NodeClock clock) {
    super(member, directory, directory.resolve("store"), ports, clock);
    this.container = container;
    this.engine = engine;
  }

  @Override
  public NodeState state() {
    return inspect()
        .map(
            state ->
                Boolean.TRUE.equals(state.getPaused())
                    ? NodeState.PAUSED
                    : Boolean.TRUE.equals(state.getRunning()) ? NodeState.RUNNING : NodeState.GONE)
        .orElse(NodeState.GONE);
  }

  @Override
  public String stateEvidence() {
    return inspect()
        .map(
            state ->
                "the engine says that container %s is %s%s"
                    .formatted(
                        shortId(),
                        state.getStatus(),
                        Boolean.TRUE.equals(state.getRunning())
                            ? ", pid " + state.getPidLong()
                            : ", exit code " + state.getExitCodeLong()))
        .orElse("it has no container");
  }

  private String shortId() {
    String id = container.getContainerId();
    return id == null ? "?" : id.substring(0, 12);
  }

  private Optional<ContainerState> inspect() {
    String id = container.getContainerId();
    if (id == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(engine.client().inspectContainerCmd(id).exec().getState());
    } catch (NotFoundException gone) {
      return Optional.empty();
    }
  }

  @Override
  public OptionalLong pid() {
    return inspect()
        .filter(state -> Boolean.TRUE.equals(state.getRunning()) && state.getPidLong() != null)
        .map(state -> OptionalLong.of(state.getPidLong()))
        .orElse(OptionalLong.empty());
  }

  @Override
  public OptionalInt exitCode() {
    return inspect()
        .filter(state -> !Boolean.TRUE.equals(state.getRunning()) && started(state))
        .map(state -> OptionalInt.of(Math.toIntExact(state.getExitCodeLong())))
        .orElse(OptionalInt.empty());
  }

  private static boolean started(ContainerState state) {
    return state.getExitCodeLong() != null && !"created".equals(state.getStatus());
  }

  @Override
  public void kill() throws FaultException, InterruptedException {
    act(
        "be gone after SIGKILL",
        NodeState.GONE,
        () -> {
          // A frozen process receives no signal, not even this signal, until it is thawed.
          if (state() == NodeState.PAUSED) {
            engine.client().unpauseContainerCmd(id()).exec();
          }
          if (state() != NodeState.GONE) {
            engine.client().killContainerCmd(id()).withSignal("KILL").exec();
          }
        });
  }

  @Override
  public void pause() throws FaultException, InterruptedException {
    act(
        "be frozen",
        NodeState.PAUSED,
        () ->
            retry(
                ACTION_TIMEOUT,
                () -> engine.client().pauseContainerCmd(id()).exec(),
                () -> state() == NodeState.RUNNING));
  }

  /**
   * Retries a request while the engine fails. Under cgroup v1 the engine has to catch every thread
   * of the container at a point where it can be frozen, gives up after about a second ("unable to
   * freeze"), thaws what it had and answers with an error of its own; the next try mostly works.
   *
   * @param worthwhile whether trying again makes sense after a failure
   * @throws InternalServerErrorException the last failure, where the time is over
   */
  static void retry(Duration timeout, Runnable command, BooleanSupplier worthwhile)
      throws InterruptedException {
    List<InternalServerErrorException> failures = new ArrayList<>();
    boolean done =
        Polling.until(
            timeout,
            () -> {
              try {
                command.run();
                return true;
              } catch (InternalServerErrorException failed) {
                failures.add(failed);
                return !worthwhile.getAsBoolean();
              }
            });
    if (!done) {
      throw failures.getLast();
    }
  }

  @Override
  public void resume() throws FaultException, InterruptedException {
    if (state() == NodeState.PAUSED) {
      act("go on", NodeState.RUNNING, () -> engine.client().unpauseContainerCmd(id()).exec());
    }
  }

  /** Throttles by signals from outside: the container's control group belongs to the engine. */
  @Override
  public Throttle throttle(double share) throws FaultException {
    if (!signal(Signals.CONTINUE)) {
      throw new FaultException(
          "%s cannot be throttled: this user may not signal its process, or the engine runs on another machine (%s)."
              .formatted(member.name(), stateEvidence()));
    }
    return new SignalThrottle(
        member.name(), share, () -> signal(Signals.STOP), () -> signal(Signals.CONTINUE));
  }

  private boolean signal(Signals signal) {
    return localPid().stream().anyMatch(signal::send);
  }

  /** A remote engine names foreign ids, so the process must be seen to be in this container. */
  @Override
  public OptionalLong localPid() {
    long pid = pid().orElse(-1);
    try {
      return pid > 1
              && Files.readString(Path.of("/proc", Long.toString(pid), "cgroup")).contains(id())
          ? OptionalLong.of(pid)
          : OptionalLong.empty();
    } catch (IOException gone) {
      return OptionalLong.empty();
    }
  }

  @Override
  public void stop(Duration grace) throws FaultException, InterruptedException {
    resume();
    if (state() != NodeState.GONE) {
      act(
          "be gone after SIGTERM",
          NodeState.GONE,
          () -> engine.client().stopContainerCmd(id()).withTimeout((int) grace.toSeconds()).exec());
    }
  }

  @Override
  public void start() throws FaultException, InterruptedException {
    if (state() != NodeState.GONE) {
      return;
    }
    act(
        "run",
        NodeState.RUNNING,
        () -> {
          if (container.getContainerId() == null) {
            container.start();
          } else {
            engine.client().startContainerCmd(id()).exec();
          }
          followConsole();
        });
  }

  private String id() {
    return container.getContainerId();
  }

  private interface Command {
    void run() throws InterruptedException;
  }

  private synchronized void act(String what, NodeState wanted, Command command)
      throws FaultException, InterruptedException {
    try {
      command.run();
    } catch (NotModifiedException already) {
      // The container is already in the wanted state.
    } catch (ConflictException raced) {
      // It ended meanwhile; the state below decides.
    } catch (DockerException | org.testcontainers.containers.ContainerLaunchException e) {
      throw new FaultException(
          "%s should %s, but the engine refused: %s."
              .formatted(member.name(), what, e.getMessage()),
          e);
    }
    // A program that ends at once counts as started: the wait for readiness reports the exit.
    await(
        what,
        ACTION_TIMEOUT,
        () -> state() == wanted || (wanted == NodeState.RUNNING && exitCode().isPresent()));
  }

  /** Copies what the container prints from now on into the node's directory. */
  private void followConsole() {
    IOUtils.closeQuietly(console);
    Path file = directory.resolve(LogTail.CONSOLE);
    console =
        engine
            .client()
            .logContainerCmd(id())
            .withStdOut(true)
            .withStdErr(true)
            .withFollowStream(true)
            .withSince((int) (System.currentTimeMillis() / 1000))
            .exec(new ConsoleFile(file));
  }

  @Override
  public void destroy() {
    IOUtils.closeQuietly(console);
    engine.removeContainer(container.getContainerId());
  }

  /** Appends frames to a file. */
  private static final class ConsoleFile extends ResultCallback.Adapter<Frame> {
    private final Path file;

    ConsoleFile(Path file) {
      this.file = file;
    }

    @Override
    public void onNext(Frame frame) {
      Failable.run(() -> Files.write(file, frame.getPayload(), CREATE, APPEND));
    }
  }
}
