package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.ordeal.model.failure.UsageException;

class ToxiproxyChoiceTest {

  @Test
  void shouldRefuseANameThatMeansNeither() {
    assertThat(ToxiproxyServer.named("", () -> true)).isEqualTo(ToxiproxyServer.EMBEDDED);
    assertThat(ToxiproxyServer.named("original", () -> true)).isEqualTo(ToxiproxyServer.ORIGINAL);
    assertThatThrownBy(() -> ToxiproxyServer.named("real", () -> true))
        .isInstanceOf(UsageException.class);
  }

  @Test
  void shouldTakeTheOriginalWhereverItIsAvailableIfAskedTo() {
    assertThat(ToxiproxyServer.named("auto", () -> true)).isEqualTo(ToxiproxyServer.ORIGINAL);
    assertThat(ToxiproxyServer.named("auto", () -> false)).isEqualTo(ToxiproxyServer.EMBEDDED);
    assertThat(ToxiproxyServer.named("original", () -> false)).isEqualTo(ToxiproxyServer.ORIGINAL);
  }
}
