package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.IN_TURN;

import java.util.List;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.process.RestartFault.Restarting;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/**
 * {@code rolling-restart}: what an upgrade does. Each node is stopped in order and started again,
 * and the next one's turn comes when it serves and its group has a leader.
 */
public final class RollingRestartFault extends ProcessFault {

  public RollingRestartFault() {
    super(
        "rolling-restart",
        "restarts nodes one after the other, each when the previous one serves again",
        FaultTraits.of(ENDS_PROCESS, IN_TURN)
            .worded("{nodes} {was} restarted one after another {during}."));
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(
        FaultTarget.ALL, FaultTarget.NAMESERVERS, FaultTarget.PROXIES, FaultTarget.CLIENTS);
  }

  @Override
  public boolean momentary() {
    return true;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Restarting(environment, resolve(environment, request)).apply(true);
  }
}
