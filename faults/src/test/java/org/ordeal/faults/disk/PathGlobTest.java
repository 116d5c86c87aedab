package org.ordeal.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathGlobTest {

  @ParameterizedTest
  @CsvSource({
    "**/commitlog/**, commitlog/0, true",
    "**/commitlog/*, a/b/commitlog/0, true",
    "**/commitlog/*, oldcommitlog/0, false",
    "commitlog/*, a/commitlog/0, false",
    "config/**/*.json, config/topics.json, true",
    "'**/{index,data}/*', data/0, true",
    "'{a/**/b,c}', a/x/b, true",
    "a**/b, ab, false"
  })
  void shouldLetTwoStarsStandForAnyNumberOfDirectories(String glob, String path, boolean matches) {
    assertThat(PathGlob.matcher(glob).matches(Path.of(path))).isEqualTo(matches);
  }
}
