package org.ordeal.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCommandTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kill:master                   | kill    | master
          latency:n0,n1@latency_ms=500  | latency | n0 n1 latency_ms=500
          upgrade@to=rocketmq:5.5.0     | upgrade | to=rocketmq:5.5.0
          """)
  void shouldReadAFaultAsARunDoes(String fault, String name, String words) {
    assertThat(ClusterCommand.injection(fault))
        .isEqualTo(Map.of("fault", name, "words", List.of(words.split(" "))));
  }
}
