package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.DEPOSES_LEADER;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;

/**
 * {@code transfer}: the leader of a group hands over to a follower, as before maintenance. Nothing
 * fails, and everything that is under way changes hands.
 */
public final class TransferFault extends GroupFault {

  private static final String STALL = "stall_ms";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Time after a command until the group has a leader again, whoever that is. */
  private static final Duration SETTLED = Duration.ofSeconds(3);

  private static final Duration LOOK = Duration.ofMillis(50);

  public TransferFault() {
    super(
        "transfer",
        "transfers the leadership of a group to a follower",
        FaultTraits.of(DEPOSES_LEADER).worded("The leadership was transferred to {nodes} {at}."),
        Attribute.number(
            STALL,
            "for so long the follower is frozen, so that the first attempt fails",
            0,
            0,
            10_000));
  }

  @Override
  public boolean momentary() {
    return true;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Transfer(environment, resolve(environment, request)).activated();
  }

  private static final class Transfer extends WitnessedInjection {

    private volatile List<String> formerLeader = List.of();

    Transfer(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() throws FaultException, InterruptedException {
      if (!environment.allInSync().orElse(true)) { // An operator waits for a healthy group.
        Selection.await(
            environment,
            () -> environment.allInSync().filter(all -> all),
            "Not all slaves were in sync");
        environment.sleep(SETTLED);
      }
      PlannedNode successor = hit.getFirst().member();
      PlannedNode leader = leaderOf(environment, successor);
      log.add(successor.group(), "is led by " + leader.name());
      formerLeader = List.of(leader.name());
      began();
      if (leader.equals(successor)) {
        log.add(successor.name(), "leads already: no transfer is needed");
      } else {
        long stallMillis = Attribute.longValue(attributes(), STALL);
        boolean tried = stallMillis > 0 && tryFailingTransfer(leader, successor, stallMillis);
        // The leader after a failed hand-over; null if the hand-over succeeded.
        PlannedNode leads = handOver(successor) ? null : leaderOf(environment, successor);
        tookEffect(leads == null || (tried && leads.equals(successor)));
        // A fault that is aimed at the former leader must not hit one that still leads.
        formerLeader = leader.equals(leads) ? nodes() : formerLeader;
      }
    }

    /** The group must have a leader again while the successor is still frozen. */
    private boolean tryFailingTransfer(PlannedNode leader, PlannedNode successor, long millis)
        throws FaultException, InterruptedException {
      Injection frozen = new PauseFault().inject(environment, request.with(Map.of(), nodes()));
      try {
        long end = environment.nanos() + millis * 1_000_000;
        try {
          commands(environment).transferLeadership(leader, successor);
        } catch (FaultException refused) {
          log.add(leader.name(), String.valueOf(refused.getMessage()));
        }
        environment.sleep(Duration.ofNanos(Math.max(0, end - environment.nanos())));
        log.add(
            successor.name(),
            "is frozen, and %s leads".formatted(recoveredLeaderOf(environment, successor).name()));
      } finally {
        frozen.heal();
      }
      return frozen.tookEffect();
    }

    /** The node that it is aimed at is the successor. */
    @Override
    public List<String> displaced() {
      return formerLeader;
    }

    /** Asks again where the group went back to a leader of before, as one that is busy does. */
    private boolean handOver(PlannedNode successor) throws FaultException, InterruptedException {
      long begun = environment.nanos();
      PlannedNode leader = leaderOf(environment, successor);
      boolean accepted = false; // Else the successor has won an election that had another cause.
      while (!leader.equals(successor) && environment.nanos() - begun < TIMEOUT.toNanos()) {
        try {
          commands(environment).transferLeadership(leader, successor);
          accepted = true;
          awaitLeader(successor);
        } catch (FaultException refused) {
          log.add(leader.name(), String.valueOf(refused.getMessage()));
          // No answer is no refusal: DLedger never answers if the successor was slow to take over.
          accepted |= refused.getCause() instanceof SocketTimeoutException;
          environment.sleep(Duration.ofSeconds(1));
        }
        leader = recoveredLeaderOf(environment, successor);
      }
      log.add(
          successor.group(),
          "is led by %s %.1f s after the command"
              .formatted(leader.name(), (environment.nanos() - begun) / 1e9));
      return accepted && leader.equals(successor);
    }

    private void awaitLeader(PlannedNode successor) throws InterruptedException {
      long begun = environment.nanos();
      while (environment.leader(successor.group()).filter(successor.name()::equals).isEmpty()
          && environment.nanos() - begun < SETTLED.toNanos()) {
        environment.sleep(LOOK);
      }
    }

    /** Whoever leads then: only a group without a leader has not got over it. */
    @Override
    protected void undo() throws FaultException, InterruptedException {
      String leader = Selection.recoveredLeaderOf(environment, hit.getFirst().member().group());
      log.add(hit.getFirst().member().group(), "is led by " + leader);
    }
  }
}
