package org.ordeal.explore.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.history.AnomalyKind;

class BrokerProcessTest {
  @TempDir Path node;

  @Test
  void shouldNotLetALesserViolationHideAnUnreadableStore() {
    ImageResult keys = ImageResult.failure(AnomalyKind.NOT_FOUND_BY_KEY, "");

    assertThatIOException().isThrownBy(() -> BrokerProcess.withDamage(keys, node.resolve("store")));
  }

  @Test
  void shouldKeepTheFailureOfABrokerThatCannotReadItsStoreEither() throws IOException {
    ImageResult ended = ImageResult.failure(AnomalyKind.DOES_NOT_START, "");

    assertThat(BrokerProcess.withDamage(ended, node.resolve("store"))).isEqualTo(ended);
  }
}
