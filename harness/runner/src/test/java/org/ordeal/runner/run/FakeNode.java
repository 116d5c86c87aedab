package org.ordeal.runner.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Throttle;

/** A node whose state is what was last done to it. */
final class FakeNode implements ClusterNode {

  String lastWords = "the last line of ";

  private final FakeWorld world;
  private final PlannedNode member;
  private final Path directory;
  private final CyclicBarrier stopping;
  private volatile NodeState state;
  private Duration worked = Duration.ZERO;

  FakeNode(FakeWorld world, PlannedNode member, Path directory, CyclicBarrier stopping) {
    this.world = world;
    this.stopping = stopping;
    this.member = member;
    this.directory = directory;
    boolean ended =
        world.flaw == FakeWorld.Flaw.A_BROKER_ENDS_BY_ITSELF && member.name().equals("n1");
    this.state = ended ? NodeState.GONE : NodeState.RUNNING;
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public PlannedNode member() {
    return member;
  }

  @Override
  public NodeState state() {
    return state;
  }

  @Override
  public String stateEvidence() {
    return "it says so";
  }

  @Override
  public OptionalLong pid() {
    return world.pid;
  }

  @Override
  public OptionalInt exitCode() {
    return state == NodeState.GONE ? OptionalInt.of(3) : OptionalInt.empty();
  }

  @Override
  public void kill() {
    state = NodeState.GONE;
  }

  @Override
  public void pause() {
    state = NodeState.PAUSED;
  }

  @Override
  public void resume() {
    state = NodeState.RUNNING;
  }

  @Override
  public Throttle throttle(double share) throws FaultException {
    throw new FaultException("Nobody can throttle " + member.name() + ".");
  }

  @Override
  public void stop(Duration grace) throws FaultException, InterruptedException {
    try {
      stopping.await(30, TimeUnit.SECONDS);
    } catch (BrokenBarrierException | TimeoutException alone) {
      throw new FaultException("The others are not stopped beside " + member.name(), alone);
    }
    state = NodeState.GONE;
    world.restarted = true;
  }

  @Override
  public void start() {
    state = NodeState.RUNNING;
  }

  @Override
  public boolean awaitServing(Duration timeout) {
    if (member.name().equals("n0") && world.waitsForStart.getAndDecrement() > 0) {
      worked = worked.plus(world.worksInStart ? timeout : Duration.ZERO);
      return false;
    }
    return state == NodeState.RUNNING;
  }

  @Override
  public Duration processorTime() {
    return worked;
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public Path store() {
    return directory;
  }

  @Override
  public List<String> lastLogLines(int atMost) {
    return List.of(lastWords + member.name());
  }
}
