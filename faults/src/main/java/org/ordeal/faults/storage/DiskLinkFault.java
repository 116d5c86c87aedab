package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.STALLS_SYNCS;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.Toxic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.LinkStatistics;
import org.ordeal.history.FaultTraits;

/**
 * {@code disk-link}: a toxic of Toxiproxy on the TCP connections over which the disks of nodes
 * reach their storage, as with a network disk. In a run that has this fault every disk is mounted
 * so. Where requests fail under it, healing replaces the disk as {@code disk-error} does.
 */
public final class DiskLinkFault extends DiskFault {

  public DiskLinkFault() {
    super(
        "disk-link",
        "puts a Toxiproxy toxic between disks and their storage",
        FaultTraits.of(STALLS_SYNCS)
            .worded("The disk of {nodes} was disturbed ({fault}) {during}."));
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.DISK, FaultRequirement.DISK_LINK, FaultRequirement.PROCESS);
  }

  @Override
  public List<Attribute> attributes() {
    List<Attribute> attributes = new ArrayList<>(LinkToxic.ATTRIBUTES);
    attributes.add(Replacement.ATTRIBUTE);
    return attributes;
  }

  /** Only where requests fail under the toxic is the disk replaced when it is healed. */
  @Override
  public FaultTraits traits(Map<String, Object> given) {
    Map<String, Object> attributes = complete(given);
    boolean breaks = LinkToxic.of(attributes).breaks();
    FaultTraits traits = super.traits(given).withIf(breaks, FAILS_SYNCS);
    return breaks ? Replacement.After.of(attributes).addTo(traits) : traits;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new DiskLinkInjection(environment, resolve(environment, request)).activated();
  }

  private static final class DiskLinkInjection extends WitnessedInjection {
    private static final long LOOK_MILLIS = 20;
    private static final long HEALED_SECONDS = 20;
    private static final LinkStatistics NOTHING = new LinkStatistics(0, 0, 0, 0, 0, 0, 0, 0);

    private final String prefix;
    private final LinkToxic toxic;
    private final DiskControl disks;
    private final Map<String, LinkStatistics> usual = new HashMap<>();
    private final Map<String, LinkStatistics> then = new HashMap<>();
    private final Replacement replacement;
    private boolean looked;
    private final Set<String> struck = new HashSet<>();
    private boolean wentDown = true;

    DiskLinkInjection(FaultEnvironment environment, InjectionRequest request)
        throws FaultException {
      super(environment, request);
      this.prefix = request.id() + "-";
      this.toxic = LinkToxic.of(attributes());
      this.disks = disks(environment);
      this.replacement =
          new Replacement(
              toxic.breaks() ? Replacement.After.of(attributes()) : Replacement.After.NOTHING,
              new Downtime(environment, request.id(), hit, log),
              disks,
              request);
    }

    @Override
    protected void activate() throws FaultException, IOException {
      for (String node : nodes()) {
        usual.put(node, look(node));
      }
      began();
      try {
        for (String node : nodes()) {
          toxic.apply(proxy(node), prefix);
          // Only now: what was answered in between was not under the toxic.
          then.put(node, look(node));
          log.add(node, "the link to its storage has the toxic " + toxic.type());
        }
      } catch (IOException | FaultException e) {
        remove();
        throw e;
      }
    }

    @Override
    protected void undo() throws FaultException, IOException, InterruptedException {
      if (!looked) {
        for (String node : nodes()) {
          LinkStatistics first = then.getOrDefault(node, NOTHING);
          LinkStatistics now = look(node);
          if (toxic.shown(usual.getOrDefault(node, NOTHING), first, now)) {
            struck.add(node);
          }
          log.add(node, describe(first, now));
        }
        looked = true;
      }
      if (toxic.breaks()) {
        // Nothing may wait for the storage any more when a node is killed: a thread that waits for
        // a map to be written does not die before that is done, or has failed.
        for (String node : nodes()) {
          proxy(node).disable();
        }
        wentDown &= replacement.goDown();
      }
      remove();
      tookEffect(wentDown && spared(environment, nodes(), struck).isEmpty());
      awaitAnswers();
      replacement.end();
    }

    private static String describe(LinkStatistics then, LinkStatistics now) {
      long answered = now.answered() - then.answered();
      return "during the fault its storage answered %d requests, in %.1f ms on average; %d failed, and %d waited, the oldest for %.0f ms"
          .formatted(
              answered,
              answered == 0 ? 0 : (now.answeredNanos() - then.answeredNanos()) / 1e6 / answered,
              now.broken() - then.broken(),
              now.waiting(),
              now.longestWaitNanos() / 1e6);
    }

    private void remove() throws FaultException {
      List<String> left = new ArrayList<>();
      for (String node : nodes()) {
        try {
          for (Toxic each : proxy(node).toxics().getAll()) {
            if (each.getName().startsWith(prefix)) {
              each.remove();
            }
          }
          if (toxic.breaks()) {
            proxy(node).enable();
          }
        } catch (IOException e) {
          left.add(node + " (" + e.getMessage() + ")");
        }
      }
      if (!left.isEmpty()) {
        throw new FaultException(
            "The toxic could not be removed from the disk link of " + left + ".");
      }
    }

    /** Until the storage answers again, or nothing asks it. */
    private void awaitAnswers() throws FaultException, IOException, InterruptedException {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(HEALED_SECONDS);
      for (String node : nodes()) {
        if (!proxy(node).toxics().getAll().isEmpty()) {
          log.add(node, "the toxic is removed; the link is still under another fault");
          continue;
        }
        LinkStatistics atFirst = look(node);
        for (LinkStatistics now = atFirst;
            now.waiting() > 0 && now.answered() == atFirst.answered();
            now = look(node)) {
          if (System.nanoTime() > deadline) {
            throw new FaultException(
                "No toxic is left, but the storage of %s does not answer after %d s."
                    .formatted(node, HEALED_SECONDS));
          }
          TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
        log.add(
            node,
            atFirst.waiting() == 0
                ? "the toxic is removed, and nothing waits for the storage"
                : "the toxic is removed, and the storage answers");
      }
    }

    private Proxy proxy(String node) throws FaultException {
      return environment.diskLink(node).orElseThrow(() -> unlinked(node));
    }

    private static FaultException unlinked(String node) {
      return new FaultException(
          "The disk of %s was not mounted with a link to its storage.".formatted(node));
    }

    private LinkStatistics look(String node) throws FaultException, IOException {
      LinkStatistics link = disks.statistics(node).link();
      if (link == null) {
        throw unlinked(node);
      }
      return link;
    }
  }
}
