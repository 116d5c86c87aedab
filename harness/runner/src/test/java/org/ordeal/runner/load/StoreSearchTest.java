package org.ordeal.runner.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreSearchTest {

  @TempDir private Path directory;

  @Test
  void shouldFindMessagesAnywhereInAnyFileAndNothingElse() throws Exception {
    byte[] file = new byte[(1 << 20) + 4096];
    put(file, 17, "c0-1");
    put(file, (1 << 20) - 9, "c0-2"); // across the border of two reads
    put(file, file.length - 60, "c0-3");
    put(file, file.length - 30, "probe");
    put(file, 5000, "c0-9");
    file[5000 + 14] ^= 1; // its checksum is wrong
    put(file, 3 * 4096, "c0-5"); // after a blank page, and after one and a byte
    put(file, 9 * 4096 + 1, "c0-6");
    Files.createDirectories(directory.resolve("commitlog"));
    Files.write(directory.resolve("commitlog/0"), file);
    Files.write(directory.resolve("empty"), new byte[0]);

    assertThat(
            StoreSearch.find(
                directory, Set.of("c0-1", "c0-2", "c0-3", "c0-4", "c0-5", "c0-6", "c0-9"), "probe"))
        .containsExactly("c0-1", "c0-2", "c0-3", "c0-5", "c0-6");
    assertThat(StoreSearch.find(directory.resolve("none"), Set.of("c0-1"), "probe")).isEmpty();
  }

  @Test
  void shouldNotTakeBytesBehindTheEndOfATruncatedLogForMessages() throws Exception {
    Files.createDirectories(directory.resolve("log"));
    Files.createDirectories(directory.resolve("set-aside"));
    byte[] first = new byte[4096];
    put(first, 0, "c0-1");
    byte[] second = new byte[4096];
    put(second, 0, "c0-2");
    put(second, 100, "probe");
    put(second, 200, "c0-3");
    Files.write(directory.resolve("log/00000000000000004096"), second);
    Files.write(directory.resolve("log/00000000000000000000"), first);
    byte[] third = new byte[4096];
    put(third, 0, "c0-4");
    Files.write(directory.resolve("log/00000000000000008192"), third);
    Files.write(directory.resolve("set-aside/0"), third);

    assertThat(StoreSearch.find(directory, Set.of("c0-1", "c0-2", "c0-3", "c0-4"), "probe"))
        .containsExactly("c0-1", "c0-2");
  }

  @ParameterizedTest
  @CsvSource({
    "orders, '', true",
    "SCHEDULE_TOPIC_XXXX, orders, true",
    "%RETRY%shop, '', false",
    "%DLQ%shop, '', false",
    "SCHEDULE_TOPIC_XXXX, %RETRY%shop, false"
  })
  void shouldNotTakeWhatAConsumerHasSentAnewForTheMessage(
      String topic, String realTopic, boolean found) throws Exception {
    byte[] body = new byte[100_000];
    put(body, 0, "c0-1");
    put(body, body.length - 64, "c0-1"); // as far from the start as its key
    CRC32 crc = new CRC32();
    crc.update(body);
    byte[] properties = "REAL_TOPIC\1%s\2".formatted(realTopic).getBytes(StandardCharsets.UTF_8);
    int size = 91 + body.length + topic.length() + properties.length;
    ByteBuffer log = ByteBuffer.allocate(size + 4096);
    log.putInt(size).putInt(0xDAA320A7).putInt((int) crc.getValue() & Integer.MAX_VALUE);
    log.position(84).putInt(body.length).put(body);
    log.put((byte) topic.length()).put(topic.getBytes(StandardCharsets.UTF_8));
    log.putShort((short) properties.length).put(properties);
    put(log.array(), size + 1000, "probe");
    Files.write(directory.resolve("0"), log.array());

    assertThat(StoreSearch.find(directory, Set.of("c0-1"), "probe")).hasSize(found ? 1 : 0);
  }

  static void put(byte[] file, int at, String value) {
    CRC32C crc = new CRC32C();
    crc.update(value.getBytes(StandardCharsets.UTF_8));
    byte[] body =
        ("ordeal:" + value + ":" + HexFormat.of().toHexDigits((int) crc.getValue()) + ":")
            .getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(body, 0, file, at, body.length);
  }
}
