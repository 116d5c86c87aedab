package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.REBOOTS_WHEN_HEALED;
import static org.ordeal.history.FaultTraits.Trait.SPARES_WORKING_NODES;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.history.FaultTraits;

/**
 * Replaces nodes whose disks failed, as an operator does: a node whose sync failed takes no further
 * part until somebody restarts it. For use by one thread.
 */
final class Replacement {

  /** Treatment of the nodes when the disks are fixed. */
  enum After {
    /** Nothing: the disk works again, and that is all. */
    NOTHING,
    /** A node that acknowledges messages goes on. Any other may have stopped, and is restarted. */
    RESTART_IF_STOPPED,
    /** They are killed and started on what they wrote. */
    RESTART,
    /** As a machine with a new disk: killed, what is not durable is dropped, started. */
    REBOOT;

    /** As {@link #ATTRIBUTE} says it. */
    static After of(Map<String, Object> attributes) {
      return valueOf(
          String.valueOf(attributes.get(ATTRIBUTE.name()))
              .replace('-', '_')
              .toUpperCase(Locale.ROOT));
    }

    /** Returns the traits of a fault that is healed in this way. */
    FaultTraits addTo(FaultTraits traits) {
      return traits
          .withIf(this != NOTHING, ENDS_PROCESS)
          .withIf(this == RESTART_IF_STOPPED, SPARES_WORKING_NODES)
          .withIf(this == REBOOT, REBOOTS_WHEN_HEALED);
    }
  }

  /** Attribute that a user can set. */
  static final Attribute ATTRIBUTE =
      Attribute.word(
          "after",
          "what an operator does when the disk is fixed: reboot (what is not durable is gone),"
              + " restart, restart-if-stopped (unless it acknowledges messages), nothing",
          "reboot",
          "restart",
          "restart-if-stopped",
          "nothing");

  private final After after;
  private final Downtime outage;
  private final DiskControl disks;
  private final PowerLoss cut;
  private boolean down;

  /**
   * @param outage of the nodes that are hit
   * @param request gives their names, and the seed of the cut
   */
  Replacement(After after, Downtime outage, DiskControl disks, InjectionRequest request) {
    this.after = after;
    this.outage = outage;
    this.disks = disks;
    this.cut = new PowerLoss(request.nodes(), 0, 0, 0, request.seed());
  }

  /**
   * Takes the nodes down, once. To be called while the disk still fails, so that no late sync makes
   * durable what a sync before it failed to: what a node acknowledged in spite of it is then
   * missing.
   *
   * @return whether every node that had to go is gone
   */
  boolean goDown() throws FaultException, IOException, InterruptedException {
    if (after == After.NOTHING || after == After.RESTART_IF_STOPPED || down) {
      return true;
    }
    boolean gone = outage.kill();
    if (after == After.REBOOT) {
      outage.cut(disks, cut);
    }
    down = true;
    return gone;
  }

  /** Starts the nodes that were taken down, on disks that work. */
  void end() throws FaultException, InterruptedException {
    if (down) {
      outage.end("a disk that works");
    } else if (after == After.RESTART_IF_STOPPED) {
      outage.ofStopped().restart("a disk that works");
    }
  }
}
