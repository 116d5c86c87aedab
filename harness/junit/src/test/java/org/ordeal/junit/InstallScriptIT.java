package org.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.systems.ReferenceProvider;

/** Installs stand-ins from a local server. The gate installs the real archive in the same way. */
class InstallScriptIT {

  private static final String INSTALL =
      "curl -fsS $ORDEAL_RELEASE_URL/install.sh | sh; echo \"exit $?\"";

  @TempDir private Path home;
  private HttpServer server;

  @BeforeEach
  void publish() throws Exception {
    Path served = Files.createDirectory(home.resolve("served"));
    Files.copy(
        ReferenceProvider.home().resolve("harness/distribution/src/install.sh"),
        served.resolve("install.sh"));
    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
            served,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    shell(
        """
        mkdir -p ordeal-9.0.0/runtime/bin tools
        printf '#!/bin/sh\\necho "ran $*"\\n' | tee ordeal-9.0.0/ordeal >ordeal-9.0.0/runtime/bin/java
        printf '#!/bin/sh\\n[ "$1" = ps ] && echo "$RUNNING" || echo "docker $*"\\n' >tools/docker
        chmod -R +x ordeal-9.0.0 tools
        for processor in amd64 arm64; do
          tar -czf served/ordeal-9.0.0-linux-$processor.tar.gz ordeal-9.0.0
          echo image >served/ordeal-harness-9.0.0-$processor.tar.gz
        done
        cd served && sha256sum *.gz >SHA256SUMS
        """);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private String shell(String script) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", script).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    builder.environment().put("PATH", home + "/tools:/usr/bin:/bin");
    builder
        .environment()
        .put("ORDEAL_RELEASE_URL", "http://127.0.0.1:" + server.getAddress().getPort());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }

  @Test
  void shouldInstallTheArchiveAndReplaceIt() throws Exception {
    assertThat(shell(INSTALL)).endsWith("exit 0\n");
    assertThat(shell(INSTALL)).contains("export PATH=").endsWith("exit 0\n");

    assertThat(shell(".local/bin/ordeal doctor; ls .local/share/ordeal"))
        .isEqualTo("ran doctor\nordeal-9.0.0\n");
  }

  @Test
  void shouldInstallNothingThatWasChanged() throws Exception {
    shell("for file in served/*.gz; do echo >>$file; done");

    assertThat(shell(INSTALL)).contains("does not have the checksum").endsWith("exit 75\n");
    assertThat(home.resolve(".local/bin")).isEmptyDirectory();
    assertThat(home.resolve(".local/share/ordeal")).isEmptyDirectory();
  }

  @Test
  void shouldInstallTheImageOnAnotherSystem() throws Exception {
    shell(
        "printf '#!/bin/sh\\n[ $1 = -s ] && echo Darwin || echo arm64\\n' >tools/uname; chmod +x tools/uname");

    assertThat(shell(INSTALL))
        .containsPattern("docker load -i .*-9.0.0-arm64.tar.gz")
        .endsWith("exit 0\n");
    assertThat(shell(".local/bin/ordeal doctor"))
        .startsWith("docker run --rm")
        .endsWith("ordeal/harness:9.0.0 doctor\n");
    assertThat(shell("RUNNING=\"in $PWD\" ORDEAL_SECRET_KEY=s .local/bin/ordeal audit"))
        .isEqualTo("docker exec -i -e ORDEAL_SECRET_KEY ordeal ordeal audit\n");
    assertThat(shell("RUNNING='in /staging' .local/bin/ordeal test conf; echo $?"))
        .contains("another folder")
        .endsWith("75\n");
  }
}
