package org.ordeal.faults.process;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/** Common part of changes that an operator orders and a group carries out itself. */
abstract class GroupFault extends ProcessFault {

  GroupFault(String name, String description, FaultTraits traits, Attribute... attributes) {
    super(name, description, traits, attributes);
  }

  @Override
  public final List<TargetOption> options() {
    return Selection.options(FaultTarget.FOLLOWER, FaultTarget.FORMER_LEADER);
  }

  @Override
  public final Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.COMMANDS);
  }

  static GroupCommands commands(FaultEnvironment environment) throws FaultException {
    return environment
        .commands()
        .orElseThrow(() -> new FaultException("The brokers take no commands from an operator."));
  }

  /** Whoever leads the group of a member now. */
  static PlannedNode leaderOf(FaultEnvironment environment, PlannedNode member)
      throws FaultException, InterruptedException {
    return environment.target(Selection.leaderOf(environment, member.group())).member();
  }

  /** Returns the same after a command; a group that has none then has not recovered. */
  static PlannedNode recoveredLeaderOf(FaultEnvironment environment, PlannedNode member)
      throws FaultException, InterruptedException {
    return environment.target(Selection.recoveredLeaderOf(environment, member.group())).member();
  }
}
