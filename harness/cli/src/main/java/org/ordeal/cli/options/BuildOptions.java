package org.ordeal.cli.options;

import java.util.Map;
import picocli.CommandLine.Option;

/** The options that name a build and its properties, for any topology and flush mode. */
public class BuildOptions {

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      defaultValue = "reference",
      description =
          "System under test: reference, a version of Apache RocketMQ such as 5.5.0, dist:DIR, image:REF, exec:COMMAND. Default:"
              + " ${DEFAULT-VALUE}; with files, their release or the newest.")
  public String system;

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
}
