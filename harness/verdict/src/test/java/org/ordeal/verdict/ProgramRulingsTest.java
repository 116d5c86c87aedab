package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.text.StableJson;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.DemandsMade;
import org.ordeal.verdict.program.WireEvent.SameNameServer;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.SendSeen;
import org.ordeal.verdict.program.WireEvent.SendStored;
import org.ordeal.verdict.program.WireEvent.TapOpened;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireMessage;
import org.ordeal.verdict.program.WireEvent.WireSource;
import tools.jackson.databind.node.ObjectNode;

/** A program beside a stored run, whose settings permit a loss to its power loss. */
class ProgramRulingsTest {
  @ParameterizedTest
  @CsvSource({"0, DOCUMENTED, PASS", "0, KEEPS, FAIL", "1, DOCUMENTED, FAIL", "-1, KEEPS, PASS"})
  void shouldWaiveOnlyWhatTheFaultMayTake(
      int lost, Requirement required, Verdict verdict, @TempDir Path root) throws IOException {
    Path directory = Files.createDirectory(root.resolve(QueueReading.DIRECTORY));
    RunDirectory run = new RunDirectory(Path.of("src/test/runs/waived-power-loss"));
    RunEvidence evidence = run.evidence().orElseThrow();
    History history = History.of(HistorySource.of(run.history()));
    long end = history.all(Op.class).mapToLong(Op::endNanos).max().orElseThrow();
    List<Long> times = List.of(evidence.faults().getFirst().startNanos() - 100_000_000, end);
    WireSource source = new WireSource(1, "c2", "n0");
    List<WireEvent> events = new ArrayList<>(List.of(new TapOpened(0, 0, List.of(), false)));
    events.add(new DemandsMade(0, false, false, List.of("orders")));
    List<WireCopy> copies = new ArrayList<>();
    for (int i = 0; i < times.size(); i++) {
      WireMessage message = new WireMessage("orders", "id" + i, 0, "", "", 0);
      events.add(new SendSeen(times.get(i), source, i, SendMode.ANSWERED, 0, 0, List.of(message)));
      events.add(new SendStored(times.get(i) + 1, source, i, false, "orders", "orders-g0-0", i));
      if (i != lost) {
        copies.add(new WireCopy(message, "orders-g0-0", i, List.of(), 0));
      }
    }
    Files.write(directory.resolve(WireEvent.FILE), events.stream().map(Documents::text).toList());
    var shop = Documents.strict("app.json", "{\"command\": [\"shop\"]}", ProgramSpec.class);
    RunSpec spec = run.info().spec().withRequirement(required).withProgram(shop);
    RunDirectory copy = new RunDirectory(root);
    copy.write(run.info().with(spec, run.info().criteria()));
    copy.write(evidence);
    Judge judge = Judge.of(copy, HistoryChecks.byName(), history);
    assertThat(ofProgram(judge.judge(CheckBudget.standard())))
        .as("without a reading")
        .isEqualTo(Verdict.UNKNOWN);

    Documents.write(
        QueueReading.file(directory, 0),
        new QueueReading(end + 2, end + 2, end + 3, events.size(), true, copies, List.of()));
    Results all = judge.judge(CheckBudget.standard());
    Verdict own = required == Requirement.KEEPS ? Verdict.FAIL : Verdict.PASS;
    assertThat(ofProgram(all)).as(all.reason()).isEqualTo(verdict);
    assertThat(all.verdict()).isEqualTo(verdict.and(own));

    events.set(1, new SameNameServer(0));
    Files.write(directory.resolve(WireEvent.FILE), events.stream().map(Documents::text).toList());
    assertThat(ofProgram(judge.judge(CheckBudget.standard())))
        .as("format 1 has no demands, so nobody reads the topic; a loss still counts")
        .isEqualTo(verdict.and(Verdict.UNKNOWN));
  }

  @Test
  void shouldReadAnOutputLineOfFormat1(@TempDir Path run) throws IOException {
    var line = new WireEvent.LineSeen(2, 1, "c2", "shop", 7, new WireEvent.LineEffect(null, null));
    ObjectNode stored = (ObjectNode) StableJson.mapper().build().readTree(Documents.text(line));
    Path directory = Files.createDirectory(run.resolve(QueueReading.DIRECTORY));
    Files.writeString(directory.resolve(WireEvent.FILE), stored.without("effect").toString());
    Files.createFile(run.resolve("run.json"));

    assertThat(WireEvent.read(directory, 1)).containsExactly(line);
  }

  @Test
  void shouldRefuseALineThatIsCutOff(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve(WireEvent.FILE), "{\"is\":\"SameNameServer\",\"nan");

    assertThatThrownBy(() -> WireEvent.read(directory, 1)).isInstanceOf(IOException.class);
  }

  private static Verdict ofProgram(Results all) {
    return Objects.requireNonNull(all.checks().get(ProgramResult.CHECK)).verdict();
  }
}
