package org.ordeal.faults.disk.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.faults.disk.DaemonOrSkip;
import org.ordeal.faults.disk.DiskOptions;

/** Tests what an ordinary account of the machine can do with a disk daemon that runs as root. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OtherAccountIT {
  private static final String ACCOUNT = "nobody";

  /** Every request that the daemon knows, by path; bodies would be taken if they were read. */
  private static final Map<String, String> REQUESTS =
      Map.ofEntries(
          Map.entry("GET /version", ""),
          Map.entry("GET /disks", ""),
          Map.entry(
              "POST /disks", "{\"name\":\"x\",\"backing\":\"/tmp/x\",\"mountPoint\":\"/etc\"}"),
          Map.entry("GET /disks/d", ""),
          Map.entry("DELETE /disks/d", ""),
          Map.entry("GET /disks/d/toxics", ""),
          Map.entry("POST /disks/d/toxics", "{\"type\":\"disk-stall\"}"),
          Map.entry("GET /disks/d/toxics/t", ""),
          Map.entry("DELETE /disks/d/toxics/t", ""),
          Map.entry("GET /disks/d/statistics", ""),
          Map.entry("GET /disks/d/evidence", ""),
          Map.entry("POST /disks/d/sync", ""),
          Map.entry("POST /disks/d/snapshots", "{\"path\":\"**\"}"),
          Map.entry(
              "POST /disks/d/corruptions", "{\"type\":\"truncate\",\"path\":\"**\",\"bytes\":1}"),
          Map.entry("POST /power-loss", "{\"disks\":[\"d\"]}"),
          Map.entry("POST /shutdown", ""));

  @TempDir Path directory;

  @Test
  void shouldBeRefusedEachRequest() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "Needs root, to become " + ACCOUNT);
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/runuser")), "Needs runuser (util-linux)");
    try (DiskDaemon daemon = DaemonOrSkip.start(directory)) {
      daemon
          .control()
          .create(DiskOptions.of("d", directory.resolve("durable"), directory.resolve("mount")));
      Files.writeString(directory.resolve("mount/f"), "unsynced");
      int port = daemon.control().address().getPort();

      for (Map.Entry<String, String> request : REQUESTS.entrySet()) {
        assertThat(asOther(ask(port, request.getKey(), request.getValue())))
            .as(request.getKey())
            .startsWith("HTTP/1.1 401");
      }

      assertThat(daemon.control().list()).hasSize(1);
      assertThat(daemon.control().disk("d").epoch()).isZero();
      assertThat(daemon.control().disk("d").toxics()).isEmpty();
      assertThat(directory.resolve("mount/f")).hasContent("unsynced");
    }
  }

  @Test
  void shouldNotFindTheSecret() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "Needs root, to become " + ACCOUNT);
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/runuser")), "Needs runuser (util-linux)");
    try (DiskDaemon daemon = DaemonOrSkip.start(directory)) {
      String process = "/proc/" + daemon.process().pid();
      String seen = asOther("cat %1$s/cmdline %1$s/environ %1$s/fd/1".formatted(process));
      assertThat(seen).contains(DiskMain.class.getName()).doesNotContain("Bearer");
      assertThat(Files.readString(directory.resolve("disk-daemon.log"))).doesNotContain("Bearer");
    }
  }

  private static String ask(int port, String request, String body) {
    String text =
        request
            + " HTTP/1.1\\r\\nHost: 127.0.0.1:%d\\r\\nContent-Type: application/json\\r\\n"
                .formatted(port)
            + "Content-Length: %d\\r\\nConnection: close\\r\\n\\r\\n".formatted(body.length())
            + body;
    return "exec 3<>/dev/tcp/127.0.0.1/%d; printf '%s' >&3; cat <&3".formatted(port, text);
  }

  /** Runs a line of bash as the other account and returns what it prints. */
  private static String asOther(String line) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("runuser", "-u", ACCOUNT, "--"));
    command.addAll(List.of("bash", "-c", line));
    Process process =
        new ProcessBuilder(command)
            .directory(Path.of("/").toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    process.getOutputStream().close();
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    return output;
  }
}
