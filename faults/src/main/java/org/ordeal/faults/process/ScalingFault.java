package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.CHANGES_ROUTES;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.messaging.Feature;

/** Changes of the number of broker groups. They act on the last group of a cluster with several. */
public abstract class ScalingFault extends ProcessFault {

  private ScalingFault(
      String name, String description, FaultTraits traits, Attribute... attributes) {
    super(name, description, traits, attributes);
  }

  @Override
  public List<TargetOption> options() {
    return List.of(new TargetOption(FaultTarget.LAST_GROUP, "every broker of the last group"));
  }

  @Override
  public Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
    return Optional.of("It needs at least two broker groups (--groups).")
        .filter(_ -> Selection.groups(members).size() < 2);
  }

  @Override
  public InjectionRequest resolve(FaultEnvironment environment, InjectionRequest request) {
    return request.with(
        complete(request.attributes()), Selection.lastGroup(Selection.members(environment)));
  }

  @Override
  public boolean once() {
    return true;
  }

  /**
   * {@code add-group}: a group with empty queues, which no client of the load has seen, starts. It
   * has got its topics before the load, and stays when the fault is healed.
   */
  public static final class AddGroup extends ScalingFault {
    public AddGroup() {
      super(
          "add-group",
          "starts a broker group with empty queues, as the first fault of the workload rehearsal",
          FaultTraits.of(CHANGES_ROUTES).worded("{nodes} joined as a new group {at}."));
    }

    @Override
    public void prepare(FaultEnvironment environment) throws FaultException, InterruptedException {
      NodeActions.onEach(
          Selection.lastGroup(Selection.members(environment)),
          name -> environment.target(name).stop());
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request)
        throws FaultException, InterruptedException {
      return new Scaling(environment, resolve(environment, request)) {
        @Override
        void change() throws FaultException, InterruptedException {
          if (hit.stream().anyMatch(node -> node.state() != NodeState.GONE)) {
            throw new FaultException(
                "The group runs already: only the first fault of a run can add it.");
          }
          undo();
          Selection.recoveredLeaderOf(environment, group);
        }
      }.activated();
    }
  }

  /**
   * {@code remove-group}: a group loses the permission to write, and is stopped once its consumers
   * have committed everything. Healing starts it again, so that its messages can be read.
   */
  public static final class RemoveGroup extends ScalingFault {
    private static final String CONSUMERS = "consumers";

    /** A consumer may need 30 s for a route and 20 s to rebalance. */
    private static final int MAX_DRAIN_SECONDS = 60;

    public RemoveGroup() {
      super(
          "remove-group",
          "makes a broker group read-only, stops it when it is drained, and starts it again when healed",
          FaultTraits.of(CHANGES_ROUTES, ENDS_PROCESS)
              .worded("{nodes} {was} drained and removed {during}."),
          new Attribute(
              CONSUMERS,
              "consumer group to wait for",
              Feature.PUSH.group(),
              null,
              null,
              List.of()));
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request)
        throws FaultException, InterruptedException {
      return new Scaling(environment, resolve(environment, request)) {
        @Override
        void change() throws FaultException, InterruptedException {
          String leader = Selection.leaderOf(environment, group);
          String consumers = String.valueOf(attributes().get(CONSUMERS));
          nodes().forEach(environment::forbidWrites);
          // Producers write until they have new routes, so one empty backlog proves nothing.
          int empty = 0;
          for (int second = 0; empty < 3 && second < MAX_DRAIN_SECONDS; second++) {
            environment.sleep(Duration.ofSeconds(1));
            empty = environment.backlog(leader, consumers).orElse(-1) == 0 ? empty + 1 : 0;
          }
          NodeActions.onEach(hit, TargetNode::stop);
          if (empty < 3) {
            undo();
            throw new FaultException(
                "%s did not drain %s within %d s.".formatted(consumers, group, MAX_DRAIN_SECONDS));
          }
          log.add(
              group, "was stopped after %s had committed all its messages".formatted(consumers));
        }
      }.activated();
    }
  }

  /** An injection whose planned time counts from the end of its change. */
  private abstract static class Scaling extends RestartFault.Restarting {
    final String group = hit.getFirst().member().group();

    Scaling(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    abstract void change() throws FaultException, InterruptedException;

    @Override
    protected void activate() throws FaultException, InterruptedException {
      change();
      tookEffect(true);
      completeNanos = environment.nanos();
    }
  }
}
