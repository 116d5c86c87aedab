package org.ordeal.cli.options;

import java.util.Map;
import java.util.TreeMap;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.plan.GivenProperties;
import picocli.CommandLine.Option;

/** The options that say which system is tested, and in which configuration. */
public final class SystemOptions extends BuildOptions {

  @Option(
      names = "--topology",
      paramLabel = "TOPOLOGY",
      description =
          "single, dledger, async-master, sync-master or controller. Default: ${DEFAULT-VALUE}.")
  public Topology topology = Topology.DLEDGER;

  @Option(
      names = "--flush",
      paramLabel = "MODE",
      description =
          "sync or async (SYNC_FLUSH, ASYNC_FLUSH). Default: that of your files, or else ${DEFAULT-VALUE}.")
  public Flush flush = Flush.SYNC;

  /** True if the command keeps Apache's defaults in servers and clients. */
  public boolean defaults;

  /**
   * Returns the properties that the command line gives to brokers.
   *
   * @throws UsageException if they contradict {@code --hardened}
   */
  public Map<String, String> properties() {

    Map<String, String> properties = new TreeMap<>(KnownKeys.spelling("", single));
    properties.replaceAll((_, value) -> value.strip());
    return hardened ? GivenProperties.hardened(topology, properties) : properties;
  }
}
