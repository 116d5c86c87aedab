package org.ordeal.cli.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.log.DurabilityCheck;
import org.ordeal.cli.Main;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.cluster.wire.RouteGateway;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.runner.program.ProgramTraffic;
import org.ordeal.verdict.program.ProgramCheck;
import org.ordeal.verdict.program.ProgramCheck.FlowScope;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.client.ClientNode;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.LoadGenerator;
import org.ordeal.workloads.control.HostPort;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.HistoryMerge;

/** Programs in Go and Java on the reference broker, and Ordeal's own client as such a program. */
class ProgramChaosIT {
  private static final Path EXAMPLE = ReferenceProvider.home().resolve("harness/example/go");

  @TempDir private Path scratch;

  private String shop(UnaryOperator<String> edit) throws Exception {
    assumeTrue(Machine.program("go").isPresent(), "There is no 'go' on the path.");
    for (String file : List.of("go.mod", "go.sum", "main.go")) {
      Files.writeString(scratch.resolve(file), edit.apply(Files.readString(EXAMPLE.resolve(file))));
    }
    Process build =
        new ProcessBuilder("go", "build", "-o", "shop", ".")
            .directory(scratch.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(build.getInputStream().readAllBytes(), UTF_8);
    assertThat(build.waitFor()).as(output).isZero();
    return scratch.resolve("shop").toString();
  }

  private String test(int exitCode, String... words) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    Stream<String> cluster =
        Stream.of(
            "test", "--topology=single", "--nameservers=1", "--store=" + scratch.resolve("store"));
    int code =
        Main.execute(out, out, Stream.concat(cluster, Stream.of(words)).toArray(String[]::new));
    assertThat(code).as(output.toString()).isEqualTo(exitCode);
    assertThat(ProcessHandle.allProcesses())
        .noneMatch(one -> one.info().commandLine().orElse("").contains(scratch.toString()));
    return output.toString();
  }

  @Test
  void shouldFindTheBugOfTheTutorial() throws Exception {
    String mistake = "mistake: shop committed order-";
    assertThat(ReferenceProvider.home().resolve("docs/tutorials/program.md"))
        .content()
        .contains("--events program-kill --processed 'shipped (\\S+)' -- ./shop", mistake);
    assertThat(
            test(
                1, "--events=program-kill", "--processed=shipped (\\S+)", "--", shop(text -> text)))
        .contains("orders -> group shop", mistake);
  }

  @Test
  void shouldPassTheFixedProgramAndOneInJava() throws Exception {
    String both =
        "$0 & $1 -Xmx200m -XX:TieredStopAtLevel=1 -Duser.home=$0.home -cp \"$2\" $3 batch"
            + " compressed delay transaction tags";
    assertThat(
            test(
                0,
                "--events=program-stop",
                services("{'unread': ['tags']}"),
                "--property=transactionCheckInterval=3000",
                "--processed=(?<group>\\S*) ?shipped (?<key>\\S+)",
                "--",
                "sh",
                "-c",
                both,
                shop(text -> text.replace("go ship(", "ship(")),
                Machine.java(),
                System.getProperty("java.class.path"),
                ShopProgram.class.getName()))
        .contains("orders -> group shop", "batch -> group batch")
        .doesNotContain("mistake:");
  }

  private String services(String program) throws Exception {
    String json = "{'load': {'program': %s}}".formatted(program).replace('\'', '"');
    return "--spec=" + Files.writeString(scratch.resolve("app.json"), json);
  }

  /** A lone consumer that is no child of its command, and that ships a duplicate again. */
  @Test
  void shouldFeedAServiceAndRunItsCommands() throws Exception {
    String shop =
        shop(text -> text.replace("go ship(", "ship(").replace("must(till.Start())", "select {}"));
    Files.writeString(
        Path.of(shop + ".samples"), "{\"topic\": \"orders\", \"body\": \"book {n}\"}");
    Files.writeString(
        Path.of(shop + ".start"),
        "setsid -f sh -c 'echo $$ > $ORDEAL_DATA/pid; exec $0 >> $ORDEAL_DATA/shipped' " + shop);
    String file =
        services(
            """
            {'samples': '%1$s.samples', 'check': '! sort $ORDEAL_DATA/shipped | uniq -d | grep .',
             'services': [{'name': 'shop', 'command': ['sh', '%1$s.start'],
               'stop': 'kill $(cat $ORDEAL_DATA/pid)', 'kill': 'kill -9 $(cat $ORDEAL_DATA/pid)'}]}
            """
                .formatted(shop));
    assertThat(test(1, "--events=program-kill", file)).contains("--check ended with 1");
  }

  @Test
  void shouldNotCountAKillThatMissesTheService() throws Exception {
    String shop = shop(text -> text);
    Files.writeString(
        Path.of(shop + ".start"),
        "[ -e $ORDEAL_DATA/pid ] || setsid -f sh -c 'echo $$ > $ORDEAL_DATA/pid; exec $0' " + shop);
    String file =
        services(
            """
            {'services': [{'name': 'shop', 'command': ['sh', '%s.start'],
               'stop': 'kill $(cat $ORDEAL_DATA/pid)', 'kill': 'true'}]}
            """
                .formatted(shop));
    assertThat(test(2, "--events=program-kill", file)).contains("did not close");
  }

  @Test
  void shouldNotLetOneServiceStandForAnotherWithTheSameAddress() throws Exception {
    String shop = shop(text -> text.replace("go ship(", "ship("));
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String file =
        services(
            """
            {'services': [{'name': 'shop', 'command': ['%s'], 'nameServer': '127.0.0.1:%d'},
               {'name': 'billing', 'command': ['sleep', '999'], 'nameServer': '127.0.0.1:%<d'}]}
            """
                .formatted(shop, port));
    assertThat(test(2, "--events=kill", "--recovery=20s", file)).contains("did not connect");
  }

  @Test
  void shouldFindOnTheWireTheLossesThatOurOwnClientFinds() throws Exception {
    ClusterSpec spec =
        new ClusterSpec(Topology.SINGLE, Flush.SYNC, 1, 1, 1, 0, 1, Map.of(), Map.of(), true);
    long origin = System.nanoTime();
    var launch =
        new ClusterRuntime.Launch(
            Systems.resolve("reference", _ -> {}),
            spec,
            ClientPrograms.ofTheUser(),
            scratch,
            origin,
            new Provisions(null, false, null),
            _ -> {});
    Path own = scratch.resolve("own");
    try (RunningCluster cluster = new ProcessRuntime().launch(launch);
        ProgramTraffic traffic = new ProgramTraffic(cluster, scratch, false);
        RouteGateway gateway =
            RouteGateway.open(
                cluster.node("c0").directory().resolve("hosts"),
                cluster.nameServerAddresses(),
                address -> address);
        ClientNode client =
            MarkedSends.node(List.of(gateway.address()), own, ClusterAccess.OWN, 0, origin)) {
      Layout layout = new Layout(List.of("orders"), cluster.groups(), 4);
      ClusterNode broker = cluster.node("n0");
      for (int life = 0; life < 2; life++) {
        if (life > 0) {
          broker.kill();
          broker.emptyStore();
          broker.start();
        }
        assertThat(client.handle(new Request.CreateTopics(MarkedSends.WORKLOAD, layout, 60_000)))
            .isInstanceOf(Reply.Done.class);
        Request.Load load = MarkedSends.load(layout, life, 200, Duration.ofMinutes(1));
        LoadGenerator.burst(
            client.environment().recorder(),
            load,
            new MarkedSends(load, MarkedSends.SendPath.of(client.environment().sender())),
            200);
      }
      ServingNode node =
          new ServingNode("n0", "g0", HostPort.text(broker.address().orElseThrow()), false);
      client.handle(new Request.FinalRead(MarkedSends.WORKLOAD, layout, List.of(node), 60_000));
      CheckResult byClient =
          new DurabilityCheck()
              .check(
                  History.of(HistoryMerge.open(List.of(own), Collections.emptyIterator())),
                  CheckBudget.standard());

      QueueReading start = QueueReading.startingAt(0);
      QueueReading end =
          traffic.settle(start, List.of(), FlowScope.ALL, Duration.ZERO, Optional::empty).reading();
      var byWire = new ProgramCheck(WireEvent.read(scratch, end.events()), start, end, List.of());

      assertThat(lost(byWire.result(List.of(), FlowScope.ALL).with(byWire.found())))
          .hasSizeBetween(100, 200)
          .containsExactlyInAnyOrderElementsOf(lost(byClient));
    }
  }

  /** Returns the values of the lost messages, each of which is the first key of its message too. */
  private static List<String> lost(CheckResult check) {
    return check.found().stream()
        .filter(one -> one.kind() == AnomalyKind.LOST)
        .map(one -> String.valueOf(one.details().message()).split(" ")[0])
        .toList();
  }
}
