package org.ordeal.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;

/** Takes down what an injection sees, with its time. Thread-safe. */
public final class EvidenceLog {

  private final FaultEnvironment environment;
  private final List<Evidence> entries = new ArrayList<>();

  public EvidenceLog(FaultEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Notes an observation made now.
   *
   * @param subject the node or link that was observed
   * @param observation one sentence
   */
  public void add(String subject, String observation) {
    add(new Evidence(environment.nanos(), subject, observation));
  }

  /** Notes an observation with the fact that a verdict takes from it. */
  public void add(String subject, String observation, Fact fact) {
    add(new Evidence(environment.nanos(), subject, observation, fact));
  }

  /** Notes an observation that has its own time. */
  public synchronized void add(Evidence evidence) {
    entries.add(evidence);
  }

  /** Returns everything noted so far, in order of time. */
  public synchronized List<Evidence> entries() {
    return entries.stream().sorted(Comparator.comparingLong(Evidence::timeNanos)).toList();
  }
}
