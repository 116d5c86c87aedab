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
public final class SystemOptions {

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      defaultValue = "reference",
      description =
          "System under test: reference, a version of Apache RocketMQ such as 5.5.0, dist:DIR, image:REF, exec:COMMAND. Default:"
              + " the release of your files, or else ${DEFAULT-VALUE}.")
  public String system;

  @Option(
      names = "--topology",
      paramLabel = "TOPOLOGY",
      description =
          "single, dledger, async-master, sync-master or controller. Default: ${DEFAULT-VALUE}.")
  public Topology topology = Topology.DLEDGER;

  @Option(
      names = "--flush",
      paramLabel = "MODE",
      description = "sync or async (SYNC_FLUSH, ASYNC_FLUSH). Default: ${DEFAULT-VALUE}.")
  public Flush flush = Flush.SYNC;

  @Option(
      names = "--property",
      paramLabel = "NAME=VALUE",
      description =
          "A property of brokers, NameServers or controllers; may be given several times.")
  public Map<String, String> single = Map.of();

  @Option(
      names = "--hardened",
      description =
          "Acknowledge a message only when two brokers have it: inSyncReplicas=2 (sync-master),"
              + " allAckInSyncStateSet=true and minInSyncReplicas=2 (controller). Default: the"
              + " system's own defaults.")
  public boolean hardened;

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
