package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.WallClock;
import org.ordeal.history.NodeKind;

/** A node that runs a program of ours, which serves once its ports are open. */
public abstract class ServerNode implements ClusterNode {

  protected final PlannedNode member;
  protected final Path directory;
  protected final @Nullable WallClock clock;
  private final Path store;
  private final List<InetSocketAddress> ports;

  /**
   * Describes a node that has not been started.
   *
   * @param ports where it listens, as the harness dials it; the port for clients first
   */
  protected ServerNode(
      PlannedNode member,
      Path directory,
      Path store,
      List<InetSocketAddress> ports,
      @Nullable WallClock clock) {
    this.member = member;
    this.directory = directory;
    this.store = store;
    this.ports = List.copyOf(ports);
    this.clock = clock;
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
    return store;
  }

  @Override
  public Optional<WallClock> clock() {
    return Optional.ofNullable(clock);
  }

  /** Returns whether its program finds other nodes by its {@link HostsFile}. */
  protected boolean readsHostsFile() {
    return true;
  }

  /** Kills the node and ignores errors, for clean-up. */
  public abstract void destroy();

  @Override
  public Optional<InetSocketAddress> address() {
    return ports.stream().findFirst();
  }

  /**
   * {@inheritDoc}
   *
   * <p>Apache's proxy gives up its start with the exit code 1 while it finds no broker ({@code
   * AbstractSystemMessageSyncer.createSysTopic}). It is started again, as a supervisor would do.
   */
  @Override
  public boolean awaitServing(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!awaitPorts(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
      if (member.kind() != NodeKind.PROXY || System.nanoTime() > deadline || !gaveUp()) {
        return false;
      }
      try {
        start();
      } catch (FaultException refused) {
        return false;
      }
    }
    return true;
  }

  private boolean gaveUp() throws InterruptedException {
    // The exit code is known shortly after the exit.
    return Polling.until(Duration.ofSeconds(1), () -> exitCode().orElse(0) == 1);
  }

  private boolean awaitPorts(Duration timeout) throws InterruptedException {
    return Polling.until(
            timeout,
            () ->
                state() == NodeState.GONE
                    || (state() == NodeState.RUNNING
                        && ports.stream().allMatch(ServerNode::accepts)))
        && state() == NodeState.RUNNING;
  }

  static boolean accepts(InetSocketAddress port) {
    int dialMillis = 500;
    try (Socket socket = new Socket()) {
      socket.connect(port, dialMillis);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public List<String> lastLogLines(int maxLines) {
    return LogTail.of(directory(), maxLines);
  }

  /** Waits for the effect of an action; {@code what} completes "n0 should" in the error. */
  protected void await(String what, Duration stateTimeout, BooleanSupplier reached)
      throws FaultException, InterruptedException {
    if (!Polling.until(stateTimeout, reached)) {
      throw new FaultException(
          "%s should %s, but within %d s it did not: %s."
              .formatted(member.name(), what, stateTimeout.toSeconds(), stateEvidence()));
    }
  }
}
