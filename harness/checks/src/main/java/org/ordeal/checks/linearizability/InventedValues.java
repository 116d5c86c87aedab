package org.ordeal.checks.linearizability;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.Values;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;

/**
 * Values that a register returned and that nobody wrote. They are reported beside the failed
 * linearization, since a system that guarantees no linearizable registers has no waiver for them.
 */
final class InventedValues {

  private InventedValues() {}

  /**
   * Returns an anomaly for each object that returned such a value.
   *
   * @param failed objects that are not linearizable
   */
  static List<Anomaly> find(HistorySource history, CompiledHistory compiled, List<Partition> failed)
      throws IOException {
    Map<Partition, Integer> rows = new LinkedHashMap<>();
    Witnesses witnesses = new Witnesses(compiled);
    for (Partition partition : failed) {
      int row = partition.model instanceof RegisterModel model ? model.invented(partition) : -1;
      if (row >= 0) {
        rows.put(partition, row);
        witnesses.want(partition, row);
      }
    }
    List<Anomaly> anomalies = new ArrayList<>();
    if (rows.isEmpty()) {
      return anomalies;
    }
    witnesses.read(history);
    rows.forEach(
        (partition, row) -> {
          Operation found = witnesses.at(partition, partition.ret[row]);
          anomalies.add(
              new Anomaly(
                  AnomalyKind.UNEXPECTED,
                  partition.key,
                  "The register held %s, which nobody had written."
                      .formatted(Values.show(partition.values.value(partition.a[row]))),
                  List.of(witnesses.at(partition, partition.call[row]), found),
                  AnomalyDetails.NONE));
        });
    return anomalies;
  }
}
