package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredMessagesTest {

  private static final int BODY_LENGTH_AT = 84;

  private static byte[] message(byte[] body, int port) {
    int size = BODY_LENGTH_AT + 4 + body.length + 4;
    ByteBuffer out = ByteBuffer.allocate(size).putInt(size).putInt(0xDAA320A7);
    out.position(48).putInt(0x7F000001).putInt(port).putLong(0).putInt(0x7F000001).putInt(port);
    out.position(BODY_LENGTH_AT).putInt(body.length).put(body);
    return out.put((byte) 1).put((byte) 'T').putShort((short) 0).array();
  }

  private static Map<String, String> read(byte[] body, int port) {
    return StoredMessages.read(message(body, port)).getFirst();
  }

  @Test
  void shouldTellABinaryBodyFromOneThatWentThroughAString() {
    byte[] binary = {0x78, (byte) 0x9c};
    byte[] decoded = new String(binary, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);

    assertThat(read(binary, 1)).containsEntry("body", "hex 789c").isNotEqualTo(read(decoded, 1));
    assertThat(read(new byte[] {'a'}, 1)).containsEntry("body", "a");
  }

  @Test
  void shouldShowHostsOnlyWhereTheyAreUnset() {
    assertThat(read(new byte[1], 0)).containsKeys("bornHost", "storeHost");
    assertThat(read(new byte[1], 10_911)).doesNotContainKeys("bornHost", "storeHost");
  }

  @Test
  void shouldRefuseANegativeLength() {
    byte[] message = ByteBuffer.wrap(message(new byte[1], 1)).putInt(BODY_LENGTH_AT, -1).array();

    assertThatIllegalArgumentException().isThrownBy(() -> StoredMessages.read(message));
  }
}
