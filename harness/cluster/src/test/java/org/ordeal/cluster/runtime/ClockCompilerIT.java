package org.ordeal.cluster.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script that compiles the clock library, on a machine without a compiler of C23. */
class ClockCompilerIT {
  @ParameterizedTest
  @CsvSource({"optional, 0", "required, 75"})
  void shouldFailOnlyARelease(String need, int code, @TempDir Path classes) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "src/main/c/compile", classes.toString(), "amd64", need);
    builder.environment().put("CC", "false");
    Process script = builder.redirectErrorStream(true).start();
    String output = new String(script.getInputStream().readAllBytes(), UTF_8);

    assertThat(script.waitFor()).as(output).isEqualTo(code);
    assertThat(classes.resolve("libordealclock-amd64.so")).doesNotExist();
  }
}
