package org.ordeal.faults;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ordeal.history.NodeKind;

/** A broker that is pretended: it runs, and nothing can be done to it unless a test says what. */
public abstract class StandInBroker implements TargetNode {
  private final PlannedNode member;

  protected StandInBroker(String name) {
    this(name, NodeKind.BROKER);
  }

  protected StandInBroker(String name, NodeKind kind) {
    this.member = new PlannedNode(name, kind, kind == NodeKind.BROKER ? "g0" : "others");
  }

  @Override
  public final PlannedNode member() {
    return member;
  }

  @Override
  public NodeState state() {
    return NodeState.RUNNING;
  }

  @Override
  public final String stateEvidence() {
    return "it is " + state();
  }

  @Override
  public final OptionalLong pid() {
    return OptionalLong.empty();
  }

  @Override
  public OptionalInt exitCode() {
    return OptionalInt.empty();
  }

  @Override
  public void kill() {
    throw unexpected();
  }

  @Override
  public void start() {
    throw unexpected();
  }

  @Override
  public void pause() {
    throw unexpected();
  }

  @Override
  public void resume() {
    throw unexpected();
  }

  @Override
  public void stop(Duration grace) {
    throw unexpected();
  }

  @Override
  public Throttle throttle(double share) {
    throw unexpected();
  }

  @Override
  public final long emptyStore() {
    throw unexpected();
  }

  @Override
  public final boolean awaitServing(Duration timeout) {
    return state() == NodeState.RUNNING;
  }

  private AssertionError unexpected() {
    return new AssertionError("No fault of this test does that to " + name() + ".");
  }
}
