package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.SHIFTS_CLOCK;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.WallClock;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/**
 * {@code clock}: nodes read another wall clock than the rest. Healing sets it right in one step, so
 * a clock that was ahead goes back. Monotonic clocks are not touched, as on a real machine.
 */
public final class ClockFault extends ProcessFault {

  /** Name of the attribute that says how far the clock is ahead. */
  public static final String OFFSET = "offset_ms";

  private static final String DRIFT = "drift_ppm";
  private static final long DAY = 86_400_000;
  private static final String SHIFTED = "given a wrong clock";

  public ClockFault() {
    super(
        "clock",
        "skews the wall clock of nodes, and corrects it when healed",
        FaultTraits.of(SHIFTS_CLOCK).worded("The clock of {nodes} was skewed {during}."),
        Attribute.number(OFFSET, "how far the clock is ahead", 60_000, -3650 * DAY, 3650 * DAY),
        Attribute.number(DRIFT, "by how many millionths it goes faster", 0, -900_000, 9_000_000));
  }

  @Override
  public List<TargetOption> options() {
    return Stream.of(NodeKind.BROKER, NodeKind.NAMESERVER, NodeKind.PROXY)
        .flatMap(kind -> Selection.options(kind).stream())
        .toList();
  }

  /** No time of a delivery is judged until a clock has come to where it had been. */
  @Override
  public Map<String, Object> mixedAttributes() {
    return Map.of(OFFSET, 5_000L);
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.CLOCK);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Shifting(environment, resolve(environment, request)).activated();
  }

  /** Beside what every attribute refuses, a clock that would stay right. */
  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = super.complete(given);
    if (Attribute.longValue(complete, OFFSET) == 0 && Attribute.longValue(complete, DRIFT) == 0) {
      throw new IllegalArgumentException(
          "A clock with offset_ms=0 and drift_ppm=0 is right: give one of them another value.");
    }
    return complete;
  }

  private static final class Shifting extends WitnessedInjection {
    private final Map<String, Long> before = new HashMap<>();

    Shifting(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    private static WallClock clock(TargetNode node) throws FaultException {
      return node.clock()
          .orElseThrow(
              () -> new FaultException("%s has no clock of its own.".formatted(node.name())));
    }

    @Override
    protected void activate() throws FaultException {
      long offset = Attribute.longValue(attributes(), OFFSET);
      long drift = Attribute.longValue(attributes(), DRIFT);
      environment.claims().claimAlone(nodes(), SHIFTED, request.id());
      began();
      try {
        for (TargetNode node : hit) {
          before.put(node.name(), clock(node).shiftedReadings());
          clock(node).shift(offset, drift);
          log.add(
              node.name(),
              "its clock is %d ms ahead of the machine's%s"
                  .formatted(
                      offset, drift == 0 ? "" : " and gains %d ms in 1,000 s".formatted(drift)));
        }
      } catch (FaultException e) {
        for (TargetNode node : hit) {
          if (node.clock().isPresent()) {
            clock(node).shift(0, 0);
          }
        }
        release();
        throw e;
      }
    }

    private void release() {
      nodes().forEach(node -> environment.claims().release(node, SHIFTED, request.id()));
    }

    @Override
    protected void undo() throws FaultException {
      boolean all = true;
      for (TargetNode node : hit) {
        long readings = clock(node).shiftedReadings() - before.getOrDefault(node.name(), 0L);
        all &= readings > 0;
        clock(node).shift(0, 0);
        log.add(
            node.name(), "read the shifted clock %d times; it is right again".formatted(readings));
      }
      tookEffect(all);
      release();
    }
  }
}
