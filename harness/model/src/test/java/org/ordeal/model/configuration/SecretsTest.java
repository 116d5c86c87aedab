package org.ordeal.model.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

  private final Map<String, String> properties =
      Map.of("storePassword", "hunter2", "authToken", "ab", "inSyncReplicas", "2");
  private final Secrets secrets = Secrets.of(properties);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"0.0.0.0/0\":{\"addr\":\"127.0.0.1:1080\",\"username\":\"u\",\"password\": \"Canary7\"}}",
        "https://user:Canary7@127.0.0.1:4317",
        "https://Canary7@127.0.0.1/",
        "redis://:Canary7@127.0.0.1",
        "jdbc:mysql://127.0.0.1/db?user=u&password=Canary7&ssl=true",
        "PlainLoginModule required username=\"u\" password=\"Canary7\";",
        "options=token=Canary7",
        "Authorization: Bearer Canary7Canary7"
      })
  void shouldFindAPasswordInsideTheValueOfAnyProperty(String value) {
    Map<String, String> given = Map.of("target", value);

    assertThat(Secrets.hidden(given)).isEqualTo(Map.of("target", "***"));
    assertThat(Secrets.hidden(List.of("--property", "target=" + value)))
        .noneMatch(word -> word.contains("Canary7"));
    assertThat(Secrets.of(given).masked("refused Canary7Canary7")).doesNotContain("Canary7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret-host:9876;other:9876",
        "https://127.0.0.1:4317/a@b",
        "n0-127.0.0.1:40911;n1-127.0.0.1:40912",
        "{\"addr\":\"127.0.0.1:1080\",\"password\":\"\"}",
        "/etc/secrets/server.pem"
      })
  void shouldShowAValueWithoutAPassword(String value) {
    assertThat(Secrets.hidden(Map.of("target", value))).containsValue(value);
  }

  @Test
  void shouldMaskThePasswordOfAnAccountOnItsOwnAndNotItsName() {
    String account = "{\"accessKey\":\"rocketmq\",\"secretKey\":\"Canary7\"}";
    Secrets inner = Secrets.of(Map.of("innerClientAuthenticationCredentials", account));

    assertThat(inner.masked("User{rocketmq, Canary7}")).isEqualTo("User{rocketmq, *******}");
    assertThat(inner.occursIn("\0Canary7\0".getBytes(UTF_8))).isTrue();
    assertThat(inner.occursIn("\0rocketmq\0".getBytes(UTF_8))).isFalse();
  }

  @Test
  void shouldHideSecretPropertiesAndNoOthers() {
    assertThat(Secrets.hidden(properties))
        .isEqualTo(Map.of("storePassword", "***", "authToken", "***", "inSyncReplicas", "2"));
  }

  @Test
  void shouldKnowTheUsualNamesOfSecretsInAnySpelling() {
    assertThat(
            List.of(
                "apiKey",
                "API_KEY",
                "tls.private-key",
                "privateKey",
                "pwd",
                "dbPwd",
                "access.key",
                "keyPassphrase",
                "signingKey"))
        .allMatch(Secrets::isSecret);
    assertThat(List.of("tlsKeyPath", "appendTopicForTimerDeleteKey", "authConfigPath"))
        .noneMatch(Secrets::isSecret);
  }

  @Test
  void shouldHideSecretsInEitherSpellingOfAnOption() {
    assertThat(
            Secrets.hidden(
                List.of(
                    "--property",
                    "secretKey=a=b",
                    "--property=storePassword=x",
                    "--property=a=b",
                    "secrets.conf")))
        .containsExactly(
            "--property",
            "secretKey=***",
            "--property=storePassword=***",
            "--property=a=b",
            "secrets.conf");
  }

  @Test
  void shouldMaskAShortSecretOnlyBehindItsName() {
    assertThat(secrets.masked("about hunter2\nauthToken=ab\ninSyncReplicas=2"))
        .isEqualTo("about *******\nauthToken=**\ninSyncReplicas=2");
  }

  @Test
  void shouldEraseSecretsWhereverTheyStandInAFile(@TempDir Path node) throws IOException {
    String padding = "\0".repeat((1 << 20) - 3);
    Path store =
        Files.writeString(
            Files.createDirectory(node.resolve("store")).resolve("0"),
            padding + "hunter2" + padding);
    Path conf =
        Files.writeString(node.resolve("broker.conf"), "secretKey=gr\\u00fcn!\nbrokerId=0\n");
    Path log = Files.writeString(node.resolve("console.log"), "\u00e4: gr\u00fcn!");

    secrets.erase(node);
    Secrets.of(Map.of("secretKey", "gr\u00fcn!")).erase(node);

    assertThat(Files.readString(store).equals(padding + "*******" + padding)).isTrue();
    assertThat(conf).hasContent("secretKey=**********\nbrokerId=0");
    assertThat(Files.readString(log)).isEqualTo("\u00e4: ******");
  }

  @Test
  void shouldEraseASecretInARotatedLog(@TempDir Path logs) throws IOException {
    try (var out = new GZIPOutputStream(Files.newOutputStream(logs.resolve("broker.1.log.gz")))) {
      out.write("login with hunter22".getBytes(UTF_8));
    }
    Files.createFile(logs.resolve("cut.1.log.gz"));

    Secrets.of(Map.of("password", "hunter22")).erase(logs);

    assertThat(logs).isDirectoryNotContaining("glob:**.gz");
    assertThat(logs.resolve("broker.1.unpacked.log")).hasContent("login with ********");
  }
}
