package org.ordeal.workloads;

import java.io.IOException;
import java.nio.file.Path;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.workloads.client.ClientConfig;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientNode;

/** Entry point of a client node: {@code ClientMain -c FILE}. */
public final class ClientMain {

  private ClientMain() {}

  /**
   * Runs until the harness asks it to shut down (exit code 0) or the node cannot start (exit code
   * 70). A wrong command line ends with 64.
   */
  public static void main(String[] args) throws InterruptedException {
    if (args.length != 2 || !args[0].equals("-c")) {
      System.err.println("usage: ClientMain -c FILE   (the client node's configuration, JSON)");
      System.exit(64);
      return;
    }

    if (ClientEnvironment.has(HarnessSetting.CONSUMERS)) {
      System.setProperty(HarnessSetting.CONSUMERS.key(), HarnessSetting.CONSUMERS.value());
    }
    int exit = 0;
    try (ClientNode node =
        ClientNode.start(
            ClientConfig.read(Path.of(args[1])),
            (workload, environment) -> Workloads.named(workload).program(environment))) {
      node.awaitShutdown();
    } catch (IOException e) {
      System.err.println(e.getMessage());
      exit = 70;
    }
    // The Apache client leaves threads behind that are no daemons.
    System.exit(exit);
  }
}
