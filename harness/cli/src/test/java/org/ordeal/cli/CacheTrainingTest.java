package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheTrainingTest {

  /** The launcher ignores a training that fails, so nothing else would tell. */
  @Test
  void shouldRunToItsEndWithoutABroker(@TempDir Path directory) {
    assertThatNoException().isThrownBy(() -> CacheTraining.status(directory));
    assertThatNoException().isThrownBy(() -> CacheTraining.train(directory));
  }
}
