package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.Main;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.disk.FuseSupport;

/** The commands of the tutorial, on the files of one broker, with one event. */
class OperatorTutorialChaosIT {
  private static final String FILE = "brokerName=orders\nflushDiskType=ASYNC_FLUSH\n";

  @TempDir private Path scratch;

  @Test
  void shouldShowAPermittedLossAndTheSettingThatPreventsIt() throws IOException {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    Path conf = Files.createDirectory(scratch.resolve("conf"));
    Files.writeString(conf.resolve("broker.conf"), FILE);
    List<String> commands =
        Pattern.compile("```sh\nordeal (.*)\n```")
            .matcher(Files.readString(ReferenceProvider.home().resolve("docs/tutorials/test.md")))
            .results()
            .map(block -> block.group(1))
            .toList();
    assertThat(commands)
        .as("the second does all that the first does")
        .containsExactly(commands.getFirst(), commands.getFirst() + " --fix");

    String[] words =
        Stream.concat(
                Stream.of(commands.getLast().split(" ", -1))
                    .map(word -> word.equals("conf/") ? conf.toString() : word),
                Stream.of("--events=power-loss:all", "--store=" + scratch.resolve("store")))
            .toArray(String[]::new);
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    int code = Main.execute(out, out, words);

    assertThat(code).as(output.toString()).isZero();
    assertThat(output.toString())
        .contains(
            "RocketMQ 5",
            "these settings allow",
            "+flushDiskType=SYNC_FLUSH",
            "The fix helped",
            "the consumer missed 0",
            "a producer with Apache's defaults")
        .containsPattern("with the fix: pass, lost none of");
    assertThat(conf.resolve("broker.conf")).hasContent(FILE);
  }
}
