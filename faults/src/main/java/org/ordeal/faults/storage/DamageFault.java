package org.ordeal.faults.storage;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableMap;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.faults.disk.Corruption;
import org.ordeal.faults.disk.CorruptionReport;
import org.ordeal.faults.disk.CorruptionReport.DamagedRange;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.FaultTraits;

/**
 * A fault that damages files at rest: the broker is killed, its durable files are damaged while
 * nobody has them open, and healing starts it on them. Nothing takes the damage back.
 *
 * <p>A damage that needs to be prepared (a snapshot to be rolled back to) is done at the end
 * instead: injecting prepares it, healing kills, damages and starts.
 */
abstract class DamageFault extends DiskFault {

  /** Files of a commit log in RocketMQ's layout, DLedger's, and the reference broker's. */
  static final Attribute PATH =
      new Attribute(
          "path",
          "glob on the path within the disk; by default the commit log",
          "**{commitlog,data}/[0-9]*[0-9]",
          null,
          null,
          List.of());

  /** Number of damaged places that the evidence names. */
  private static final int NAMED = 8;

  DamageFault(String name, String description, FaultTraits traits, Attribute... attributes) {
    super(name, description, traits, attributes);
  }

  /** Prepares the damage on one disk; null where there is nothing to prepare. */
  @Nullable String prepare(DiskControl disks, String disk, Map<String, Object> attributes)
      throws DiskException {
    return null;
  }

  /**
   * The damage.
   *
   * @param prepared what {@link #prepare} gave
   */
  abstract Corruption corruption(
      Map<String, Object> attributes, @Nullable String prepared, long seed);

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Damaged(environment, resolve(environment, request)).activated();
  }

  static String word(Map<String, Object> attributes, String name) {
    return String.valueOf(attributes.get(name));
  }

  private final class Damaged extends WitnessedInjection {
    private final DiskControl disks;
    private final Downtime outage;
    private final Map<String, String> prepared = new java.util.TreeMap<>();
    private final Map<String, Map<String, Long>> places = new ConcurrentHashMap<>();
    private boolean damaged;

    Damaged(FaultEnvironment environment, InjectionRequest request) throws FaultException {
      super(environment, request);
      this.disks = disks(environment);
      this.outage = new Downtime(environment, request.id(), hit, log);
    }

    @Override
    protected void activate() throws FaultException, IOException, InterruptedException {
      for (TargetNode node : hit) {
        String preparation = prepare(disks, node.name(), attributes());
        if (preparation != null) {
          prepared.put(node.name(), preparation);
          log.add(node.name(), "its files are remembered as they are now: " + preparation);
        }
      }
      if (prepared.isEmpty()) {
        damage();
      }
    }

    private void damage() throws FaultException, IOException, InterruptedException {
      try {
        boolean all = outage.kill();
        for (TargetNode node : hit) {
          // A kill loses no page, and a dirty one would hide the damage below it.
          disks.sync(node.name());
          // Replicas have equal files, so one seed would damage every copy of one message.
          long seed = request.seed() + hit.indexOf(node);
          CorruptionReport report =
              disks.corrupt(node.name(), corruption(attributes(), prepared.get(node.name()), seed));
          all &= !report.damages().isEmpty();
          places.put(
              node.name(),
              report.damages().stream()
                  .collect(toUnmodifiableMap(DamagedRange::path, DamagedRange::offset, Math::min)));
          log.add(node.name(), message(report.damages()));
        }
        damaged = true;
        tookEffect(all);
      } catch (DiskException | FaultException | InterruptedException e) {
        outage.start();
        throw e;
      }
    }

    @Override
    public Map<String, Map<String, Long>> damaged() {
      return Map.copyOf(places);
    }

    private String message(List<DamagedRange> damages) {
      if (damages.isEmpty()) {
        return "nothing was damaged: no durable file with data matches "
            + attributes().get(PATH.name());
      }
      String head = "%d places of its files were damaged: ".formatted(damages.size());
      return damages.stream()
          .limit(NAMED)
          .map(one -> "%s at %d: %s".formatted(one.path(), one.offset(), one.description()))
          .collect(joining("; ", head, damages.size() > NAMED ? " and more" : ""));
    }

    @Override
    protected void undo() throws FaultException, IOException, InterruptedException {
      if (!damaged) {
        damage();
      }
      outage.end("its damaged files");
    }
  }
}
