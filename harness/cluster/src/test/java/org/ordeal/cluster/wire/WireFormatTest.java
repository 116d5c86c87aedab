package org.ordeal.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WireFormatTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheHeaderOfEitherFormatUnderAnotherBody(boolean binary) throws IOException {
    byte[] frame =
        WireFormat.frame(Map.of("code", 7, "extFields", Map.of("a", "b")), new byte[3], binary);
    byte[] route = "{0:\"n0:1\"}".getBytes(StandardCharsets.UTF_8);

    WireCommand read = read(WireFormat.withBody(new ByteArrayInputStream(frame), body -> route));

    assertThat(read.code()).isEqualTo(7);
    assertThat(read.binary()).isEqualTo(binary);
    assertThat(read.fields()).isEqualTo(Map.of("a", "b"));
    assertThat(read.json().path("0").asString()).isEqualTo("n0:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ffffffff", "7fffffff", "0000000400000009", "000000060100000200ff", "000000"})
  void shouldRefuseImpossibleLengths(String hex) {
    assertThatThrownBy(() -> read(HexFormat.of().parseHex(hex))).isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "{\"code\":x}"})
  void shouldRefuseAHeaderOrBodyThatIsNoJson(String text) {
    byte[] json = text.getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> read(withHeader(text))).isInstanceOf(IOException.class);
    assertThatThrownBy(WireCommand.success(json)::json).isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4294967297", "true"})
  void shouldNotTakeAnOddCodeForASuccess(String code) throws IOException {
    assertThat(read(withHeader("{\"code\":" + code + "}")).succeeded()).isFalse();
  }

  private static byte[] withHeader(String text) {
    byte[] header = text.getBytes(StandardCharsets.UTF_8);
    return WireFormat.frame(4 + header.length, header.length, header, new byte[0]);
  }

  private static WireCommand read(byte[] frame) throws IOException {
    return WireFormat.read(new ByteArrayInputStream(frame));
  }
}
