package org.ordeal.kubernetes.audit;

import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.kubernetes.audit.Installation.Role;
import org.ordeal.model.failure.UsageException;

/** A fault of pods as the user asks for it: {@code KIND} or {@code KIND:TARGET}. */
public record PodFault(Kind kind, Target target) {

  /** The faults. */
  @SuppressWarnings("ImmutableEnumChecker") // FaultTraits is immutable
  public enum Kind {
    DELETE_POD(FaultTraits.of(ENDS_PROCESS).worded("The pod {nodes} {was} deleted {at}.")),
    KILL(FaultTraits.of(ENDS_PROCESS).worded("{nodes} {was} killed {at}.")),
    PARTITION(
        FaultTraits.of(CUTS_NETWORK, SILENCES)
            .worded("A partition separated {nodes} from the other pods {during}.")),
    ROLLING_RESTART(
        FaultTraits.of(ENDS_PROCESS).worded("A rolling restart replaced {nodes} {at}.")),
    UPGRADE(FaultTraits.of(ENDS_PROCESS).worded("An upgrade replaced {nodes} {at}.")),
    DISK_LOSS(
        FaultTraits.of(ENDS_PROCESS, LOSES_DISK).worded("The disk of {nodes} was lost {at}."));

    final FaultTraits traits;

    Kind(FaultTraits traits) {
      this.traits = traits;
    }

    /** Returns whether it replaces all pods of a role, one after the other. */
    boolean rolls() {
      return this == ROLLING_RESTART || this == UPGRADE;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The pods that a fault hits: one that is drawn at random, or all of a role. */
  public enum Target {
    LEADER(Role.BROKER, FaultTarget.LEADER, false),
    FOLLOWER(Role.BROKER, FaultTarget.FOLLOWER, false),
    ONE(Role.BROKER, FaultTarget.ONE, false),
    ALL(Role.BROKER, FaultTarget.ALL, true),
    NAMESERVER(Role.NAMESERVER, FaultTarget.NAMESERVER, false),
    NAMESERVERS(Role.NAMESERVER, FaultTarget.NAMESERVERS, true),
    CONTROLLER(Role.CONTROLLER, FaultTarget.TOLD, false),
    CONTROLLERS(Role.CONTROLLER, FaultTarget.TOLD, true),
    PROXY(Role.PROXY, FaultTarget.PROXY, false),
    PROXIES(Role.PROXY, FaultTarget.PROXIES, true);

    final Role role;
    final FaultTarget recorded;
    final boolean all;

    Target(Role role, FaultTarget recorded, boolean all) {
      this.role = role;
      this.recorded = recorded;
      this.all = all;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Parses a fault. Without a target it hits the leader; one that rolls hits all brokers.
   *
   * @throws UsageException where a word is unknown, or the fault cannot have the target
   */
  public static PodFault parse(String text) {
    String[] words = text.split(":", 2);
    Kind kind =
        UsageException.named("fault of pods", words[0], List.of(Kind.values()), Kind::toString);
    List<Target> offered =
        Stream.of(Target.values())
            .filter(
                target ->
                    switch (kind) {
                      case ROLLING_RESTART, UPGRADE -> target.all;
                      case PARTITION -> !target.all;
                      case DISK_LOSS -> !target.all && target.role == Role.BROKER;
                      case DELETE_POD, KILL -> true;
                    })
            .toList();
    return new PodFault(
        kind,
        words.length == 1
            ? offered.getFirst()
            : UsageException.named("target of " + kind, words[1], offered, Target::toString));
  }

  @Override
  public String toString() {
    return kind + ":" + target;
  }
}
