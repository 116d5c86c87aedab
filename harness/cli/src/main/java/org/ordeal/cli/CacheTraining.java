package org.ordeal.cli;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ordeal.faults.toxiproxy.EmbeddedToxiproxy;
import org.ordeal.history.NodeKind;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.live.manual.ClusterFile.NodeEntry;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.FileTree;
import org.ordeal.workloads.Workloads;
import org.ordeal.workloads.client.ClientConfig;
import org.ordeal.workloads.client.ClientNode;
import org.ordeal.workloads.control.ClientControl;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;

/**
 * Training run for the ahead-of-time cache (JEP 483) that the harness and its client nodes share.
 * It loads the classes of the command line, the proxies and a client node, and needs no broker.
 */
public final class CacheTraining {

  private static final String LOOPBACK = "127.0.0.1";
  private static final String WORKLOAD = "durability";
  private static final long ATTEMPT_MILLIS = 200;
  private static final Duration ANSWER = Duration.ofSeconds(30);

  private CacheTraining() {}

  /** Trains in a temporary directory, removes it and ends the JVM. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("ordeal-training");
    System.setProperty("user.home", directory.toString()); // for the Apache client's log
    int exit = 1;
    try {
      status(directory);
      train(directory);
      exit = 0;
    } catch (IOException | RuntimeException failed) {
      System.err.println("The training for the ahead-of-time cache broke off: " + failed);
    } finally {
      FileTree.discard(directory);
    }
    System.exit(exit); // The Apache client leaves threads behind.
  }

  static void train(Path directory) throws IOException, InterruptedException {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Main.execute(nowhere, nowhere, "cluster", "--help");
    Main.execute(nowhere, nowhere, "run", WORKLOAD, "--faults", "kill,partition", "--dry-run");
    Main.execute(nowhere, nowhere, "--help");
    HttpClient.newHttpClient().close();
    try (EmbeddedToxiproxy proxies = EmbeddedToxiproxy.start(LOOPBACK, 0)) {
      // Nothing can listen on port 0, so the proxy accepts each connection and closes it.
      String address =
          new ToxiproxyClient(proxies.host(), proxies.port())
              .createProxy("training", LOOPBACK + ":0", LOOPBACK + ":0")
              .getListen();
      load(directory, address);
    }
  }

  /**
   * Asks for the status of a cluster that this process claims to keep, and whose broker is gone.
   */
  static void status(Path directory) throws IOException {
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    Main.execute(out, out, "--version");
    ProcessHandle self = ProcessHandle.current();
    long started = self.info().startInstant().orElse(Instant.EPOCH).toEpochMilli();
    NodeEntry broker = new NodeEntry("n0", NodeKind.BROKER.name(), "g0", LOOPBACK + ":0", 0, "");
    new ClusterFile(
            "reference", Topology.SINGLE, self.pid(), started, "", "", "", List.of(broker), null)
        .write(directory);
    Main.execute(out, out, "cluster", "status", "--dir", directory.toString());
  }

  private static void load(Path directory, String nameServer)
      throws IOException, InterruptedException {
    long origin = System.nanoTime();
    ClientConfig config =
        ClientConfig.ofNode(
            0, "c0", List.of(nameServer), directory, origin, LOOPBACK + ":0", List.of());
    Layout layout = Layout.of("training", 1, List.of("g0"), 1);
    try (ClientNode _ =
            ClientNode.start(
                config, (name, environment) -> Workloads.named(name).program(environment));
        ClientControl control =
            ClientControl.dial(
                "c0", Objects.requireNonNull(ClientControl.addressIn(directory)), ANSWER)) {
      control.ask(
          new Request.Load(
              WORKLOAD,
              layout,
              1,
              100,
              1,
              System.nanoTime() - origin,
              ATTEMPT_MILLIS,
              ATTEMPT_MILLIS,
              Map.of()),
          Reply.Done.class,
          ANSWER);
      control.ask(new Request.Probe(layout.groups(), ATTEMPT_MILLIS), Reply.Probed.class, ANSWER);
      control.ask(new Request.Stop(ATTEMPT_MILLIS), LoadProgress.class, ANSWER);
    }
  }
}
