package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.STOPS_WRITES;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/**
 * {@code disk-nearly-full}: the leader's disk reports that 97 % of it are used, and fails nothing.
 * A broker that guards its disk then refuses all writes, also its own: deliveries of timers,
 * retries, commits of transactions. The planned length counts from the first refusal, since Apache
 * RocketMQ first looks at its disk a minute after its start, and then every 10 s.
 */
public final class DiskNearlyFullFault extends DiskFault {

  /** 3 % of the size that a fault disk reports. */
  private static final long FREE_BYTES = 1L << 35;

  private static final String WAIT = "wait_ms";
  private static final Duration LOOK = Duration.ofMillis(250);

  public DiskNearlyFullFault() {
    super(
        "disk-nearly-full",
        "leaves 3 % of the leader's disk free, until the leader has refused writes for the planned time",
        FaultTraits.of(STOPS_WRITES)
            .worded("The disk of {nodes} was nearly full {during}, until it refused writes."),
        Attribute.number(WAIT, "longest wait for the first refusal", 80_000, 1, 100_000));
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(FaultTarget.LEADER);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Filling(environment, resolve(environment, request)).activated();
  }

  private static final class Filling extends WitnessedInjection {
    private final String node = hit.getFirst().name();
    private final DiskToxic toxic = DiskToxic.full("nearly-full-" + request.id(), FREE_BYTES);
    private volatile long refusingNanos;

    Filling(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() throws FaultException, IOException, InterruptedException {
      Optional<String> before = environment.refusesWrites(node);
      if (before.isPresent()) {
        throw new FaultException("%s refuses writes already: %s".formatted(node, before.get()));
      }
      disks(environment).addToxic(node, toxic);
      began();
      Optional<String> refusal = await(true);
      refusingNanos = environment.nanos();
      tookEffect(refusal.isPresent());
      log.add(node, refusal.map(why -> "refuses writes: " + why).orElse("refused no write"));
    }

    /** Waits until the node refuses writes as the leader, or no longer does. */
    private Optional<String> await(boolean refusing) throws InterruptedException {
      long deadline = environment.nanos() + Attribute.longValue(attributes(), WAIT) * 1_000_000;
      while (true) {
        Optional<String> refusal = environment.refusesWrites(node);
        if (refusal.isPresent()
            && !environment.leader(hit.getFirst().member().group()).equals(Optional.of(node))) {
          refusal = Optional.empty(); // a follower refuses them too
        }
        if (refusal.isPresent() == refusing || environment.nanos() > deadline) {
          return refusal;
        }
        environment.sleep(LOOK);
      }
    }

    @Override
    public long completeNanos() {
      return refusingNanos;
    }

    /** A leader that goes on refusing has failed to recover, which the run finds out by itself. */
    @Override
    protected void undo() throws FaultException, IOException, InterruptedException {
      disks(environment).removeToxic(node, toxic.name());
      if (tookEffect()) {
        log.add(node, await(false).isEmpty() ? "accepts writes again" : "still refuses writes");
      }
    }
  }
}
