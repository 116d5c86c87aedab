package org.ordeal.reports;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.settings.NodeNames;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Origin;

/** The words in which reports describe a run. */
record RunHeading(RunInfo run) {

  public Origin origin() {
    return run.origin();
  }

  public String workload() {
    return run.workload();
  }

  public String system() {
    return run.system();
  }

  public String topology() {
    return run.topology().label();
  }

  public String flush() {
    return run.flush().label();
  }

  public boolean simulated() {
    return run.spec().cluster().simulated();
  }

  public Warmth warmth() {
    return Warmth.of(run);
  }

  /** Returns the settings that decide durability, each as {@code key=value}. */
  public List<String> settings() {
    Map<String, String> settings = new TreeMap<>(run.configuration().properties());
    settings.keySet().retainAll(Configuration.DURABILITY_KEYS);
    settings.put("flushDiskType", run.flush().property());
    return settings.entrySet().stream().map(String::valueOf).toList();
  }

  public Map<String, String> names() {
    return run.names();
  }

  /** Returns a sentence with the user's names of brokers. */
  public String named(String text) {
    return new NodeNames(names()).in(text);
  }
}
