package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;

/** A folder with a sound Compose file and the file of its broker. */
abstract class ComposeFolder {

  static final String FILE = "brokerName=a\nflushDiskType=SYNC_FLUSH\nnamesrvAddr=ns:9876\n";

  static final String COMPOSE =
      """
      x-common: &common
        image: apache/rocketmq:5.3.2
      volumes: {store: {external: true}}
      services:
        ns:
          <<: *common
          command: sh mqnamesrv
          ports: ["19876:9876"]
          #ns
        b:
          <<: *common
          command: sh mqbroker -c /etc/broker.conf
          volumes:
            - ./conf/broker.conf:/etc/broker.conf:ro
            - store:/home/rocketmq/store
          #b
      """;

  @TempDir Path directory;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.createDirectory(directory.resolve("conf"));
    write("conf/broker.conf", FILE);
    write("compose.yaml", COMPOSE);
  }

  void assertProblem(String problem) {
    List<LintIssue> problems =
        report().issues().stream().filter(f -> f.severity() != Severity.NOTE).toList();
    assertThat(problems).hasSize(problem.isEmpty() ? 0 : 1);
    assertThat(problems.toString()).contains(problem);
  }

  void write(String name, String content) throws IOException {
    Files.writeString(directory.resolve(name), content);
  }

  Deployment deployment() {
    return Deployment.read(List.of(directory), "", 0);
  }

  LintReport report() {
    return new Lint("").check(List.of(directory)).getFirst();
  }
}
