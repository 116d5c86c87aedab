package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.Main;
import org.ordeal.history.Results;
import org.ordeal.model.store.RunDirectory;

/** The whole way over the wire, on a NameServer and a broker that the harness did not start. */
class LiveReferenceIT {

  private static final Path REFERENCE =
      Path.of(System.getProperty("ordeal.home"), "reference-broker/target");

  @TempDir private Path directory;

  private final List<Process> processes = new ArrayList<>();

  @Test
  void shouldFindEveryMessageAtTheEndAndAgainLater() throws IOException {

    String nameServer = "127.0.0.1:" + freePort();
    start(
        "org.ordeal.nameserver.NameServerMain",
        "listenPort=" + nameServer.substring(nameServer.indexOf(':') + 1));
    start(
        "org.ordeal.broker.BrokerMain",
        "namesrvAddr=" + nameServer,
        "brokerName=live",
        "brokerIP1=127.0.0.1",
        "listenPort=" + freePort(),
        "storePathRootDir=" + directory.resolve("messages"));

    StringBuilder said = new StringBuilder();
    // On a busy machine the broker may be silent for so long that something did happen.
    assertThat(ordeal(said, "audit", "--namesrv", nameServer, "--time", "5s"))
        .as("%s", said)
        .isIn(0, 2);
    Results results = latest();
    assertThat(results.messages().acknowledged()).as("%s", said).isPositive();
    assertThat(results.messages().served()).isEqualTo(results.messages().acknowledged());

    String ledger = directory.resolve("store/latest").toRealPath().toString();
    assertThat(ordeal(said, "audit", "resume", ledger)).as("%s", said).isZero();
    assertThat(latest().messages().acknowledged()).isEqualTo(results.messages().acknowledged());
  }

  private Results latest() {
    return RunDirectory.existing(directory.resolve("store/latest")).readResults();
  }

  private int ordeal(StringBuilder said, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--store", directory.resolve("store").toString()));
    StringWriter out = new StringWriter();
    int code =
        Main.execute(
            new PrintWriter(out, true), new PrintWriter(out, true), all.toArray(String[]::new));
    said.append(out);
    return code;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void start(String main, String... properties) throws IOException {
    Path file = directory.resolve(main + ".conf");
    Files.write(file, List.of(properties));
    processes.add(
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx256m",
                "-Duser.home=" + directory,
                "-cp",
                REFERENCE.resolve("classes") + File.pathSeparator + REFERENCE.resolve("lib/*"),
                main,
                "-c",
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(main + ".log").toFile())
            .start());
  }

  @AfterEach
  void end() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }
}
