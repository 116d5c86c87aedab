package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.ordeal.model.failure.UsageException;

class ToxiproxyChoiceTest {

  @Test
  void shouldRefuseANameThatMeansNeither() {
    assertThat(ToxiproxyServer.named("")).isEqualTo(ToxiproxyServer.EMBEDDED);
    assertThat(ToxiproxyServer.named("original")).isEqualTo(ToxiproxyServer.ORIGINAL);
    assertThatThrownBy(() -> ToxiproxyServer.named("real")).isInstanceOf(UsageException.class);
  }
}
