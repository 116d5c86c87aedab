package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.history.Verdict.FAIL;
import static org.ordeal.history.Verdict.PASS;
import static org.ordeal.history.Verdict.UNKNOWN;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.detection.ForkSet.Fork;
import org.ordeal.detection.Scoreboard.ClosingRow;
import org.ordeal.detection.Scoreboard.ForkTry;
import org.ordeal.history.Verdict;

/** Forks are letters, of which z is a control, and the rules are 1 and 2. */
class ScoreboardTest {
  @TempDir private Path directory;
  private final List<String> tries = new ArrayList<>();
  private String harness = "first";
  private String neverRun = "z";
  private int interruptAfter = 100;

  /** The result of a rule for the forks whose code runs. */
  private BiFunction<String, String, Verdict> gate = (_, _) -> PASS;

  @Test
  void shouldRunARuleThatPassesOnceForAllForks() throws Exception {
    assertThat(score(forks("abz"))).isEqualTo("missed missed quiet");
    assertThat(tries).containsExactly("1abz", "2abz");
  }

  @Test
  void shouldBisectOnTheFailingRuleAndGoOnWithoutTheCaughtFork() throws Exception {
    failing("1", ".*c.*");

    assertThat(score(forks("abcd"))).isEqualTo("missed missed caught missed");
    assertThat(tries).containsExactly("1abcd", "1ab", "1c", "1d", "2abd");
    assertThat(board().unexplained("1")).isEmpty();
  }

  @Test
  void shouldNeedNoBisectionIfOneForkRan() throws Exception {
    failing("2", "b");
    neverRun = "ac";

    assertThat(score(forks("abc"))).isEqualTo("missed caught missed");
    assertThat(tries).containsExactly("1abc", "2abc", "2ac");
  }

  @Test
  void shouldFindEverySetOfCulpritsAndRepeatNoTry() throws Exception {
    for (int set = 0; set < 16; set++) {
      int bits = set;
      harness = "build " + set;
      tries.clear();
      gate = (_, ran) -> ran.chars().anyMatch(c -> ((bits >> (c - 'a')) & 1) == 1) ? FAIL : PASS;

      String[] outcomes = score(forks("abcd")).split(" ", -1);

      for (int i = 0; i < 4; i++) {
        assertThat(outcomes[i]).isEqualTo(((bits >> i) & 1) == 1 ? "caught" : "missed");
      }
      assertThat(tries).doesNotHaveDuplicates();
    }
  }

  @Test
  void shouldTryANamedRuleFirstAndOnlyOnce() throws Exception {
    failing("2", ".*a.*");

    assertThat(score(List.of(fork("a", 'a', "2"), fork("b", 'b', "2"), fork("c", 'c', null))))
        .isEqualTo("caught missed missed");
    assertThat(tries).containsExactly("2a", "2b", "1bc", "2c");
  }

  @Test
  void shouldTakeAFailureOfTwoForksTogetherForNoCatch() throws Exception {
    failing("1", "ab");

    assertThat(score(forks("ab"))).isEqualTo("missed missed");
    assertThat(board().unexplained("1")).hasSize(1);
  }

  @Test
  void shouldTakeUnknownForNoCatchAndNotLetItHideAnotherFork() throws Exception {
    gate = (_, ran) -> ran.contains("a") ? UNKNOWN : ran.contains("b") ? FAIL : PASS;

    assertThat(score(forks("abc"))).isEqualTo("undecided caught missed");
  }

  @Test
  void shouldTakeBackTheCatchesOfARuleThatFailsWithoutAnyFork() throws Exception {
    failing("1", ".*");

    assertThat(score(forks("abcdz"))).isEqualTo("undecided ".repeat(4) + "false-alarm");
    assertThat(tries).endsWith("1", "2abcdz").doesNotContain("1c", "1d");
  }

  @Test
  void shouldContinueAfterAnInterruption() throws Exception {
    failing("1", ".*c.*");
    interruptAfter = 2;
    assertThatThrownBy(() -> score(forks("abcd"))).isInstanceOf(InterruptedException.class);
    interruptAfter = 100;

    assertThat(score(forks("abcd"))).isEqualTo("missed missed caught missed");
    assertThat(tries).containsExactly("1abcd", "1ab", "1c", "1d", "2abd");
    assertThat(board().caughtAtFirstTry(fork("c", 'c', null))).isTrue();
  }

  @Test
  void shouldGiveNoSecondTryForAnotherNameSelectionOrHint() throws Exception {
    gate = (_, ran) -> ran.contains("b") ? UNKNOWN : PASS;
    score(forks("abc"));
    tries.clear();
    failing("1", ".+");

    assertThat(score(List.of(fork("x", 'a', "1"), fork("y", 'b', "1"))))
        .isEqualTo("missed undecided");
    assertThat(tries).isEmpty();
  }

  @Test
  void shouldKeepTheFirstTryWhateverLaterBuildsFind() throws Exception {
    score(forks("a"));
    harness = "second";
    failing("1", "a");

    assertThat(score(forks("a"))).isEqualTo("caught");
    assertThat(board().caughtAtFirstTry(fork("renamed", 'a', null))).isFalse();
  }

  private void failing(String name, String forks) {
    gate = (rule, ran) -> rule.equals(name) && ran.matches(forks) ? FAIL : PASS;
  }

  private String score(List<Fork> forks) throws Exception {
    board().search(forks, this::decide);
    return String.join(" ", forks.stream().map(board()::outcome).map(one -> one.label()).toList());
  }

  private ForkTry decide(String rule, List<Fork> on) throws InterruptedException {
    if (tries.size() == interruptAfter) {
      throw new InterruptedException();
    }
    tries.add(rule + names(on));
    List<Fork> ran = on.stream().filter(fork -> !neverRun.contains(fork.name())).toList();
    Verdict verdict = gate.apply(rule, names(ran));
    return new ForkTry(
        harness,
        rule,
        on.stream().map(Fork::id).toList(),
        ran.stream().map(Fork::id).toList(),
        verdict == PASS ? List.of() : List.of(new ClosingRow(verdict == FAIL, "A row.")));
  }

  private Scoreboard board() {
    return new Scoreboard(directory.resolve("trials/5.json"), harness, List.of("1", "2"));
  }

  private static String names(List<Fork> forks) {
    return forks.stream().map(Fork::name).collect(Collectors.joining());
  }

  private static List<Fork> forks(String letters) {
    return letters.chars().mapToObj(c -> fork(Character.toString(c), c, null)).toList();
  }

  private static Fork fork(String name, int line, @Nullable String caughtBy) {
    var rule = new ForkRule("A", "b", "line", line, "");
    return new Fork(name, "", name.equals("z") ? List.of() : List.of(rule), caughtBy, null);
  }
}
