package org.ordeal.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plugin's decision from Ordeal's exit code and its JUnit XML. */
class GateReportTest {
  private static final String PASSED = "<testcase name='sync'/>";
  private static final String LOST = "<testcase name='sync'><failure message='4 lost'/></testcase>";
  private static final MavenCommands MAVEN =
      new MavenCommands(List.of("-Pchaos"), "ordeal:", Path.of("/src/pom.xml"));

  @TempDir Path store;

  private Path published() {
    return store.resolve("TEST-ordeal.xml");
  }

  private String publish(int exitCode, String error, String cases) throws Exception {
    Path written =
        Files.writeString(store.resolve("junit.xml"), "<testsuite>" + cases + "</testsuite>");
    return GateReport.publish(new CommandResult(exitCode, error), written, published(), MAVEN);
  }

  @Test
  void shouldOpenIfExitCodeAndReportAgree() throws Exception {
    assertThat(publish(0, "", PASSED))
        .isEqualTo("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    assertThat(published()).hasSameTextualContentAs(store.resolve("junit.xml"));
  }

  @Test
  void shouldNameBrokenGuaranteesBeforeUntestedOnes() {
    String untested = "<testcase name='async'><error message='not run'/></testcase>";

    assertThatThrownBy(() -> publish(1, "", untested.repeat(11) + LOST))
        .isInstanceOf(MojoFailureException.class)
        .hasMessageStartingWith("The gate is closed.\n  sync: 4 lost\n  async: not run")
        .hasMessageEndingWith("  and 2 more\nSee " + store.resolve("index.html"));
    assertThat(published()).content().contains("4 lost");
  }

  @Test
  void shouldNameTheBrokenGuaranteeBeforeTheSummary() {
    String summary =
        "<testcase classname='ordeal.summary' name='Is it worse?'><failure message='Yes.'/></testcase>";

    assertThatThrownBy(() -> publish(1, "", summary + LOST))
        .hasMessageStartingWith("The gate is closed.\n  sync: 4 lost\n  Is it worse? Yes.\n");
  }

  @Test
  void shouldNameTheCommandThatRepeatsTheFailedRun() throws IOException {
    for (String run : List.of("sound", "it's lost")) {
      Files.createFile(Files.createDirectory(store.resolve(run)).resolve("spec.json"));
    }
    String cases =
        "<testcase><system-out>sound/report.html</system-out></testcase>"
            + "<testcase><failure/><system-out>4 lost\nit's lost/report.html</system-out></testcase>";

    assertThatThrownBy(() -> publish(1, "", cases))
        .hasMessageContaining(
            "mvn -Pchaos package ordeal:repeat -DskipTests -f /src/pom.xml -Dordeal.result='%s/it'\\''s lost'\n",
            store);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run --spec /runs/1", "explore --image '/my runs/it'\\''s'"})
  void shouldTranslateTheCommandThatOrdealAdvises(String command) {
    String cases =
        "<testcase><failure/><system-out>Repeat it: ordeal %s</system-out></testcase>"
            .formatted(command);

    assertThatThrownBy(() -> publish(1, "", cases))
        .hasMessageContainingAll(
            "Repeat it: mvn -Pchaos", " -Dordeal.result=" + command.split(" ", 3)[2] + "\n");
  }

  @Test
  void shouldOpenIfEveryFailureIsInherited() throws Exception {
    String cases =
        "<testcase classname='ordeal.summary' name='Is it worse?'/><testcase name='sync'><skipped/></testcase>";

    assertThat(publish(0, "", cases)).endsWith("Skipped: 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", LOST, "<testcase name='sync'><skipped/></testcase>"})
  void shouldNotOpenByTheExitCodeAlone(String cases) {
    assertThatThrownBy(() -> publish(0, "", cases)).isInstanceOf(MojoFailureException.class);
    assertThat(published()).content().contains("<error");
  }

  @Test
  void shouldNotPublishAPassIfOrdealHasFailed() throws IOException {
    assertThatThrownBy(() -> publish(75, "No <FUSE> \u001b here.", PASSED))
        .hasMessageContaining("No <FUSE>");
    assertThat(GateReport.read(published()).problems()).contains("gate: No <FUSE>");
  }

  @Test
  void shouldQuoteOrdealIfThereIsNoReport() {
    CommandResult killed = new CommandResult(137, "");

    assertThatThrownBy(
            () -> GateReport.publish(killed, store.resolve("junit.xml"), published(), MAVEN))
        .hasMessageContaining("exit code 137");
  }
}
