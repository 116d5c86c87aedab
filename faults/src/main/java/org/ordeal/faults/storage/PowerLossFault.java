package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.DiskSetup;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.ToxicEvidence;
import org.ordeal.faults.disk.WriteBackPolicy;
import org.ordeal.history.FaultTraits;

/**
 * {@code power-loss}: brokers are killed, then their disks lose, in one instant, all that was not
 * synced. Their peers hear nothing, not even a close. Healing resets the peers' connections, and
 * starts the brokers on what is left.
 *
 * <p>First the syncs, then the kill, then the cut. From the moment at which the power begins to go,
 * no sync of these disks completes, so that what is durable on all of them is what was durable
 * then, however long the kill takes: a broker that had the time to sync once more before it dies
 * would have the loss covered up. That is a disk whose last sync was overtaken by the power cut,
 * and {@code last_sync_ms} is how long it had been under way: the time in which a broker that
 * answers before its sync does so. The broker is dead before the cut, since one that lives on may
 * answer SEND_OK for what the disk has just dropped, as no machine without power could, and a loss
 * of that message would be a false alarm. So every acknowledgement that a client ever receives was
 * sent before the cut and is evidence. (A request that was in flight in the kernel may be whole
 * before the cut, as on a real machine.)
 */
public final class PowerLossFault extends DiskFault {

  /**
   * Survival of names and sizes, on every disk of the run. A disk is mounted so, and with its ages
   * of write-back, which is why all power losses of a schedule must agree on the three.
   */
  private static final Attribute METADATA =
      Attribute.word(
          "metadata",
          "what survives of names and sizes: in order as ext4 or XFS journals them, or only what was"
              + " itself synced",
          "ext4",
          "xfs",
          "strict");

  private static final Attribute DATA_AGE =
      Attribute.number(
          "data_age_ms",
          "age at which unsynced data is written back all the same, -1 for never",
          WriteBackPolicy.LINUX.dataAgeMillis(),
          -1,
          3_600_000);

  private static final long MIN_DATA_AGE_MILLIS = 2_000;

  private static final Attribute METADATA_AGE =
      Attribute.number(
          "metadata_age_ms",
          "age at which unsynced names and sizes are committed all the same, -1 for never",
          WriteBackPolicy.LINUX.metadataAgeMillis(),
          -1,
          3_600_000);

  private static final String DURABLE = "durable";

  private static final Attribute SETUP =
      Attribute.word(
          "setup",
          "state of what brokers wrote before the load: as new as it is, or written back as in a"
              + " cluster that has run for long",
          "new",
          DURABLE);

  private static final String LAST_SYNC = "last_sync_ms";

  public PowerLossFault() {
    super(
        "power-loss",
        "cuts the power of nodes, so that they fall silent and lose all unsynced data, and starts"
            + " them again when healed",
        FaultTraits.of(ENDS_PROCESS, DROPS_UNSYNCED, SILENCES)
            .worded("The power of {nodes} was cut {at}."));
  }

  @Override
  public List<Attribute> attributes() {
    Stream<Attribute> own =
        Stream.of(
            Attribute.fraction(
                "keep", "probability that an unsynced page or change survives", 0, 0, 1),
            Attribute.fraction("torn", "probability that such a page is torn", 0.25, 0, 1),
            Attribute.number(
                LAST_SYNC,
                "how long the syncs that the cut overtakes have been waiting",
                200,
                0,
                60_000),
            METADATA,
            DATA_AGE,
            METADATA_AGE,
            SETUP);
    return Stream.concat(own, CrashTrigger.ATTRIBUTES.stream()).toList();
  }

  @Override
  public Map<String, Object> ofSettledCluster() {
    return Map.of(SETUP.name(), DURABLE);
  }

  @Override
  public Optional<DiskSetup> diskSetup(Map<String, Object> given) {
    Map<String, Object> attributes = complete(given);
    WriteBackPolicy writeBack =
        new WriteBackPolicy(
            MetadataMode.valueOf(
                String.valueOf(attributes.get(METADATA.name())).toUpperCase(Locale.ROOT)),
            Attribute.longValue(attributes, DATA_AGE.name()),
            Attribute.longValue(attributes, METADATA_AGE.name()));
    return Optional.of(new DiskSetup(writeBack, DURABLE.equals(attributes.get(SETUP.name()))));
  }

  /** Beside what every attribute refuses, ages that leave the self-test no time to prove a disk. */
  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = CrashTrigger.complete(super.complete(given));
    long age = Attribute.longValue(complete, DATA_AGE.name());
    if (age >= 0 && age < MIN_DATA_AGE_MILLIS) {
      throw new IllegalArgumentException(
          "The attribute data_age_ms must be -1 or at least %d, not %d: nothing could be lost, nor proven to be."
              .formatted(MIN_DATA_AGE_MILLIS, age));
    }
    return complete;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Cut(environment, resolve(environment, request)).activated();
  }

  private static double fraction(Map<String, Object> attributes, String name) {
    return attributes.get(name) instanceof Number number ? number.doubleValue() : 0;
  }

  private static final class Cut extends NodeCrash {

    Cut(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request, "what its disk kept");
    }

    @Override
    protected boolean crash() throws FaultException, DiskException, InterruptedException {
      double keep = fraction(attributes(), "keep");
      PowerLoss spec =
          new PowerLoss(nodes(), keep, fraction(attributes(), "torn"), keep, request.seed());
      DiskControl disks = disks(environment);
      DiskToxic hang = DiskToxic.hang("held-syncs-" + request.id()).onOperations("fsync");
      try (HeldDisks syncs = HeldDisks.on(disks, nodes(), hang)) {
        TimeUnit.MILLISECONDS.sleep(Attribute.longValue(attributes(), LAST_SYNC));
        boolean gone = outage.powerOff();
        boolean cut = outage.cut(disks, spec) == hit.size();
        for (String node : nodes()) {
          ToxicEvidence held = syncs.evidence(node);
          log.add(node, "syncs that the cut overtook: " + (held.hits() + held.waiting()));
        }
        return gone && cut;
      }
    }
  }
}
