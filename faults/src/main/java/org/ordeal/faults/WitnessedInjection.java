package org.ordeal.faults;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.ordeal.history.FaultRecord.Evidence;

/**
 * An injection that writes down what it sees. A subclass injects, says {@link
 * #tookEffect(boolean)}, and ends its fault in {@link #undo}.
 */
public abstract class WitnessedInjection implements Injection {

  /** Environment that the fault is injected into. */
  protected final FaultEnvironment environment;

  /** The nodes that it hits. */
  protected final List<TargetNode> hit;

  /** Takes down what is seen of it. */
  protected final EvidenceLog log;

  /** The request that it carries out, as {@link Fault#resolve} returns it. */
  protected final InjectionRequest request;

  private volatile long startNanos;
  private volatile boolean tookEffect;
  private volatile boolean healed;

  /** Active from now on, as long as {@link #began} is not called. */
  protected WitnessedInjection(FaultEnvironment environment, InjectionRequest request) {
    this.environment = environment;
    this.hit = request.nodes().stream().<TargetNode>map(environment::target).toList();
    this.log = new EvidenceLog(environment);
    this.request = request;
    this.startNanos = environment.nanos();
  }

  /**
   * Ends the fault on every node and waits until its effect is seen to be over; tries again, when
   * called again, what it could not end.
   *
   * @throws FaultException as {@link #heal} does
   */
  protected abstract void undo() throws FaultException, IOException, InterruptedException;

  /** Makes the fault active, for {@link #activated}; if that fails, it undoes what it has done. */
  protected void activate() throws FaultException, IOException, InterruptedException {}

  /**
   * Makes the fault active, and returns this injection.
   *
   * @throws FaultException if that fails, also for an I/O error of a fault disk or a proxy
   */
  public final Injection activated() throws FaultException, InterruptedException {
    try {
      activate();
      return this;
    } catch (IOException e) {
      throw new FaultException("The fault could not be injected: " + e.getMessage(), e);
    }
  }

  @Override
  public final void heal() throws FaultException, InterruptedException {
    if (!healed) {
      try {
        undo();
      } catch (IOException e) {
        throw new FaultException("The fault could not be healed: " + e.getMessage(), e);
      }
      healed = true;
    }
  }

  @Override
  public final List<String> nodes() {
    return hit.stream().map(TargetNode::name).toList();
  }

  @Override
  public final Map<String, Object> attributes() {
    return request.attributes();
  }

  @Override
  public final long startNanos() {
    return startNanos;
  }

  @Override
  public final boolean healed() {
    return healed;
  }

  @Override
  public final boolean tookEffect() {
    return tookEffect;
  }

  @Override
  public final List<Evidence> evidence() {
    return log.entries();
  }

  /** Waits until these nodes serve again, see {@link NodeActions#awaitServing}. */
  protected final void awaitServing(List<? extends TargetNode> nodes)
      throws NotRecoveredException, InterruptedException {
    NodeActions.awaitServing(nodes, "every port", log);
  }

  /** The fault is active from now on. */
  protected final void began() {
    startNanos = environment.nanos();
  }

  /** Records whether everything seen so far shows that the fault was active. */
  protected final void tookEffect(boolean seen) {
    tookEffect = seen;
  }
}
