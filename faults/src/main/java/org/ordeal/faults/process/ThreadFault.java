package org.ordeal.faults.process;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.ThreadTrap;
import org.ordeal.faults.ThreadTrap.TrapEffect;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/**
 * A fault inside a broker: one of its threads fails or stands still, and all others go on.
 * Afterwards the broker must work, or have ended. Healing starts a broker that has ended, as a
 * supervisor does.
 */
public abstract class ThreadFault extends ProcessFault {
  /** Name of the attribute that says in which method the thread must be. */
  public static final String WITHIN = "in";

  private static final String ANYWHERE = "any";
  private static final long WAIT_NANOS = 8_000_000_000L;

  /** Short, so that the next step of a round can begin before the next request comes. */
  private static final long LOOK_MILLIS = 1;

  private final TrapEffect effect;

  /** {@code thread-error}. */
  public static final class ThreadErrorFault extends ThreadFault {
    public ThreadErrorFault() {
      super(
          "thread-error",
          "throws an OutOfMemoryError in one thread of a simulated broker",
          FaultTraits.of(Trait.FAILS_THREAD, Trait.ENDS_PROCESS)
              .worded("A thread of {nodes} ran out of memory {at}."),
          TrapEffect.ERROR);
    }
  }

  /** {@code thread-pause}. */
  public static final class ThreadPauseFault extends ThreadFault {
    public ThreadPauseFault() {
      super(
          "thread-pause",
          "stops one thread of a simulated broker, with the locks that it holds",
          FaultTraits.of(Trait.SLOWS_PROCESS).worded("A thread of {nodes} stood still {during}."),
          TrapEffect.PAUSE);
    }
  }

  private ThreadFault(String name, String description, FaultTraits traits, TrapEffect effect) {
    super(
        name,
        description,
        traits,
        new Attribute(
            WITHIN,
            "method that the thread must be in, as Class.method",
            ANYWHERE,
            null,
            null,
            List.of()));
    this.effect = effect;
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(FaultTarget.ONE, FaultTarget.LEADER, FaultTarget.FOLLOWER);
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.THREADS);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Trapping(environment, resolve(environment, request), effect).activated();
  }

  private static final class Trapping extends WitnessedInjection {
    private final TrapEffect effect;
    private final List<ThreadTrap> traps = new ArrayList<>();

    Trapping(FaultEnvironment environment, InjectionRequest request, TrapEffect effect) {
      super(environment, request);
      this.effect = effect;
    }

    @Override
    protected void activate() throws FaultException, InterruptedException {
      String method = String.valueOf(attributes().get(WITHIN));
      for (TargetNode node : hit) {
        ThreadTrap trap =
            node.trapThread(effect, method.equals(ANYWHERE) ? "" : method, request.seed());
        traps.add(trap);
        long deadline = environment.nanos() + WAIT_NANOS;
        while (trap.caught().isEmpty() && environment.nanos() < deadline) {
          Thread.sleep(LOOK_MILLIS);
        }
        if (trap.caught().isEmpty()) {
          trap.remove();
        }
        log.add(node.name(), trap.caught().map("hit %s"::formatted).orElse("no thread came there"));
      }
      began();
      tookEffect(traps.stream().allMatch(trap -> trap.caught().isPresent()));
    }

    @Override
    protected void undo() throws FaultException, InterruptedException {
      traps.forEach(ThreadTrap::remove);
      for (TargetNode node : hit) {
        if (effect == TrapEffect.ERROR && tookEffect() && node.state() == NodeState.GONE) {
          log.add(node.name(), "has ended, and is started again: " + node.stateEvidence());
          node.start();
          awaitServing(List.of(node));
        }
      }
    }
  }
}
