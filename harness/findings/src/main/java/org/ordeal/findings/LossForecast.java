package org.ordeal.findings;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.verdict.guarantee.FaultImpact;
import org.ordeal.verdict.guarantee.Guarantees;

/**
 * A forecast of the faults that a group survives without a loss: the table of guarantees, less what
 * the known defects of its release take. It is for advice, and decides no verdict. Immutable.
 */
public record LossForecast(SystemTraits system, Configuration configuration) {

  private static final String IGNORED_FLUSH_MODE = "dledger-unsynced";

  /** Returns whether a fault costs no acknowledged message. */
  public boolean keeps(FaultImpact fault) {
    return guarantees(fault) && defects(List.of(fault)).isEmpty();
  }

  /** Returns whether the settings that the release heeds allow no loss to a fault. */
  public boolean guarantees(FaultImpact fault) {
    return Guarantees.of(ignoresFlushMode() ? with(Flush.ASYNC) : configuration, fault).keeps();
  }

  /** Returns whether SYNC_FLUSH changes nothing, as in Apache's DLedger mode. */
  public boolean ignoresFlushMode() {
    return KnownDefects.named(IGNORED_FLUSH_MODE).orElseThrow().affects(system, with(Flush.SYNC));
  }

  /** Returns the defects that lose or hide messages under any of some faults, gravest first. */
  public List<KnownDefect> defects(Collection<FaultImpact> faults) {
    return faults.stream()
        .flatMap(LossForecast::withMilder)
        .flatMap(fault -> KnownDefects.losing(system, configuration, fault).stream())
        .filter(defect -> !defect.id().equals(IGNORED_FLUSH_MODE))
        .distinct()
        .sorted(KnownDefect.GRAVEST_FIRST)
        .toList();
  }

  /** A power loss is a kill too, and a defect that needs no fault shows under each. */
  private static Stream<FaultImpact> withMilder(FaultImpact fault) {
    return switch (fault) {
      case KILL_ALL, POWER_ONE, POWER_MANY ->
          Stream.of(FaultImpact.NONE, FaultImpact.KILL_ONE, fault);
      default -> Stream.of(FaultImpact.NONE, fault);
    };
  }

  private Configuration with(Flush flush) {
    return new Configuration(configuration.topology(), flush, configuration.properties());
  }
}
