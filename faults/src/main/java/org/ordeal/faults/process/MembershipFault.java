package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.DEPOSES_LEADER;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/**
 * {@code membership}: a follower is removed from its group under load and goes on running. Healing
 * adds it again, which takes until it has caught up.
 */
public final class MembershipFault extends GroupFault {

  /** Time for which a group may refuse, as while it elects. */
  private final Duration timeout;

  /** Makes the fault with a bound of 20 s for each change. */
  public MembershipFault() {
    this(Duration.ofSeconds(20));
  }

  /** Makes the fault with another timeout for each change. */
  public MembershipFault(Duration timeout) {
    super(
        "membership",
        "removes a follower from its group, and adds it again when healed",
        FaultTraits.of(DEPOSES_LEADER).worded("{nodes} was taken out of its group {during}."));
    this.timeout = timeout;
  }

  @Override
  public Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
    return super.refusal(members, target)
        .or(() -> Selection.smallGroup(members, 3, "The removal of a member"));
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new MemberRemoval(environment, resolve(environment, request)).activated();
  }

  private final class MemberRemoval extends WitnessedInjection {
    private final PlannedNode member;
    private String address = "";
    private boolean added;

    MemberRemoval(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
      this.member = hit.getFirst().member();
    }

    @Override
    protected void activate() throws FaultException, InterruptedException {
      if (!commands(environment).changesMembers()) {
        throw new FaultException("The members of a group of this system cannot be changed.");
      }
      began();
      try {
        change(false);
        tookEffect(!address.isEmpty());
      } catch (FaultException unconfirmed) {
        if (address.isEmpty()) {
          throw unconfirmed;
        }
        // The command was sent and may have worked: no evidence, but it has to be healed.
      }
    }

    @Override
    protected void undo() throws FaultException, InterruptedException {
      change(true);
    }

    /**
     * Commands whoever leads until the group says that the member belongs to it, or does not. A
     * leader that is deposed meanwhile refuses.
     */
    private void change(boolean belongs) throws FaultException, InterruptedException {
      GroupCommands commands = commands(environment);
      long begun = environment.nanos();
      while (true) {
        try {
          // While the member is out, a group without a leader may be the fault's own doing.
          PlannedNode leader =
              added ? recoveredLeaderOf(environment, member) : leaderOf(environment, member);
          Map<String, String> members = commands.members(leader);
          log.add(leader.name(), "has the members " + String.join(", ", members.keySet()));
          if (members.containsKey(member.name()) == belongs) {
            return;
          }
          if (environment.nanos() - begun > timeout.toNanos()) {
            throw new FaultException(
                "%s %s %s as a member after %d s."
                    .formatted(
                        leader.name(),
                        belongs ? "does not list" : "still lists",
                        member.name(),
                        timeout.toSeconds()));
          }
          if (belongs) {
            commands.add(leader, member, address);
            added = true;
          } else {
            address = members.getOrDefault(member.name(), "");
            commands.remove(leader, member);
          }
        } catch (FaultException refused) {
          log.add(member.name(), String.valueOf(refused.getMessage()));
          if (environment.nanos() - begun > timeout.toNanos()) {
            throw refused;
          }
          environment.sleep(Duration.ofSeconds(1));
        }
      }
    }
  }
}
