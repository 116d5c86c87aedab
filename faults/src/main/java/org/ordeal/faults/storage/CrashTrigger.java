package org.ordeal.faults.storage;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.EvidenceLog;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.faults.disk.ToxicEvidence.HitSample;
import org.ordeal.history.text.Labeled;

/** The attributes that tie a crash to an operation of a disk, and the wait for that operation. */
public record CrashTrigger(FaultEnvironment environment, InjectionRequest request) {
  private static final String NONE = "none";
  private static final String ANY = "any";
  private static final String START = "start";
  private static final Duration POLL = Duration.ofMillis(20);

  private static final Attribute OPERATION =
      Attribute.word(
          "operation",
          "operation of a broker's disk at which it crashes",
          NONE,
          "create",
          "write",
          "fsync",
          "rename");

  private static final Attribute FILES =
      Attribute.word(
          "files",
          "class of the files whose operations count",
          Stream.concat(
                  Stream.of(ANY),
                  Arrays.stream(FileClass.values())
                      .filter(files -> files != FileClass.OTHER)
                      .map(FileClass::label))
              .toArray(String[]::new));

  private static final Attribute NTH =
      Attribute.number("nth", "number of that operation", 1, 1, 1_000_000);

  private static final Attribute MOMENT =
      Attribute.word("moment", "before or after the operation takes effect", "before", "after");

  private static final Attribute DURING =
      Attribute.word(
          "during", "count from now on, or in the start after a first crash", "load", START);

  private static final Attribute WAIT =
      Attribute.number("wait_ms", "longest wait for the operation", 15_000, 1, 120_000);

  /** The attributes, which a fault adds to its own. */
  public static final List<Attribute> ATTRIBUTES =
      List.of(OPERATION, FILES, NTH, MOMENT, DURING, WAIT);

  /** Returns whether the attributes of a fault name an operation. */
  public static boolean isNamed(Map<String, Object> attributes) {
    return !NONE.equals(attributes.getOrDefault(OPERATION.name(), NONE));
  }

  /**
   * Returns the completed attributes of a fault, without these unless an operation is named.
   *
   * @throws IllegalArgumentException if one of them would have no effect
   */
  public static Map<String, Object> complete(Map<String, Object> completed) {
    Map<String, Object> kept = new LinkedHashMap<>(completed);
    for (Attribute attribute : isNamed(completed) ? List.<Attribute>of() : ATTRIBUTES) {
      if (!attribute.defaultValue().equals(kept.remove(attribute.name()))) {
        throw new IllegalArgumentException(
            "The attribute %s needs an operation, such as operation=fsync."
                .formatted(attribute.name()));
      }
    }
    return kept;
  }

  /** Returns whether the nodes must crash and start before operations count. */
  boolean duringStart() {
    return START.equals(request.attributes().get(DURING.name()));
  }

  /** Sets the trap on the disks of the request's nodes. */
  HeldDisks set() throws FaultException, DiskException {
    DiskToxic trap =
        new DiskToxic("trap-" + request.id(), DiskToxic.DISK_TRAP, "upstream", 1, Map.of())
            .onOperations(word(OPERATION))
            .with("count", Attribute.longValue(request.attributes(), NTH.name()))
            .with("after", word(MOMENT).equals("after"));
    if (!word(FILES).equals(ANY)) {
      trap = trap.onPath(glob());
    }
    return HeldDisks.on(DiskFault.disks(environment), request.nodes(), trap);
  }

  private String glob() throws FaultException {
    return Labeled.find(FileClass.values(), word(FILES))
        .map(environment.layout().globs()::get)
        .orElseThrow(
            () -> new FaultException("This system has no %s files.".formatted(word(FILES))));
  }

  private String word(Attribute attribute) {
    return String.valueOf(request.attributes().get(attribute.name()));
  }

  /** Waits until a disk holds the operation; returns false if none does in time, or in a start. */
  boolean await(HeldDisks traps, EvidenceLog log) throws DiskException, InterruptedException {
    String what =
        "%s number %s of %s files%s"
            .formatted(
                word(OPERATION), word(NTH), word(FILES), duringStart() ? " in its start" : "");
    long deadline =
        environment.nanos() + Attribute.longValue(request.attributes(), WAIT.name()) * 1_000_000;
    boolean over = false;
    while (!over) {
      environment.sleep(POLL);
      over = environment.nanos() > deadline || (duringStart() && allServe());
      for (String node : request.nodes()) {
        Optional<HitSample> held =
            traps.evidence(node).samples().stream()
                .filter(one -> one.outcome().equals(HitSample.TRAPPED))
                .findFirst();
        if (held.isPresent()) {
          log.add(
              node, "its disk stopped %s %s: /%s".formatted(word(MOMENT), what, held.get().path()));
          return true;
        }
      }
    }
    request.nodes().forEach(node -> log.add(node, what + " did not come"));
    return false;
  }

  private boolean allServe() throws InterruptedException {
    for (String node : request.nodes()) {
      if (!environment.target(node).awaitServing(POLL)) {
        return false;
      }
    }
    return true;
  }
}
