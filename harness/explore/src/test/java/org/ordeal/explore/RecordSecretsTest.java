package org.ordeal.explore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.model.configuration.Secrets;

class RecordSecretsTest {
  private static final Secrets SECRETS = Secrets.of(Map.of("sslPassword", "Canary7"));

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"a Canary7, b, false", "a Can, ary7 b, false", "a Can, b, true"})
  void shouldKeepOnlyARecordWithoutASecret(String first, String second, boolean kept)
      throws IOException {
    Path record = directory.resolve("disk.record");
    TraceWriter writer = new TraceWriter(record);
    writer.write(1, 0, MemorySegment.ofArray(first.getBytes(UTF_8)));
    writer.write(2, 0, MemorySegment.ofArray("another file".getBytes(UTF_8)));
    writer.write(1, first.length(), MemorySegment.ofArray(second.getBytes(UTF_8)));
    writer.end();

    RecordSecrets.deleteIfSecret(record, SECRETS);

    assertThat(Files.exists(record)).isEqualTo(kept);
  }

  @Test
  void shouldKeepACutRecordOnlyIfThereAreNoSecrets() throws IOException {
    Path record = Files.writeString(directory.resolve("disk.record"), "{\"nanos\":");

    RecordSecrets.deleteIfSecret(record, Secrets.of(Map.of()));
    assertThat(record).exists();
    RecordSecrets.deleteIfSecret(record, SECRETS);
    assertThat(record).doesNotExist();
  }
}
