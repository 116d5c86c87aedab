package org.ordeal.nameserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.remoting.EventLoops;
import org.ordeal.remoting.Limits;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.settings.PropertyFile;
import org.ordeal.timing.ManualClock;

class ExpiryTest {
  @Test
  void shouldForgetABrokerThatIsSilentForLongerThanItsBound(@TempDir Path directory)
      throws Exception {
    var clock = new ManualClock();
    var file =
        Files.writeString(
            directory.resolve("namesrv.conf"),
            "listenPort=0\nkvConfigPath=" + directory.resolve("kv.json"));
    var fields =
        Map.of(
            "clusterName",
            "c",
            "brokerName",
            "b",
            "brokerAddr",
            "127.0.0.1:1",
            "brokerId",
            "0",
            "heartbeatTimeoutMillis",
            "10000");
    var registration =
        Command.request(RequestCode.REGISTER_BROKER, fields)
            .withBody(
                """
    {"topicConfigSerializeWrapper": {"topicConfigTable": {"a": {}, "b": {}}}}"""
                    .getBytes(StandardCharsets.UTF_8));
    var route = Command.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", "a"));
    try (var server = NameServer.start(NameServerSettings.from(PropertyFile.read(file)), clock);
        var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(20))) {
      var address = "127.0.0.1:" + server.address().getPort();
      assertThat(client.ask(address, registration, Duration.ofSeconds(20)).get().code()).isZero();

      clock.advance(Duration.ofSeconds(9));
      assertThat(client.ask(address, route, Duration.ofSeconds(20)).get().code()).isZero();
      clock.advance(Duration.ofSeconds(2));
      assertThat(client.ask(address, route, Duration.ofSeconds(20)).get().code()).isNotZero();
    }
  }
}
