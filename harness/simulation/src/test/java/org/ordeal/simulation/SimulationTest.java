package org.ordeal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.scenes.JdkScenes;
import org.ordeal.scenes.MemoryScenes;
import org.ordeal.scenes.NetworkScenes;
import org.ordeal.scenes.PairScenes;
import org.ordeal.scenes.ThreadScenes;
import org.ordeal.scenes.TransferScenes;
import org.ordeal.simulation.SimulatingJvm.Played;

@EnabledOnOs(value = OS.LINUX, disabledReason = "The simulation needs Linux.")
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SimulationTest {
  private static final int SEEDS = 5;

  @TempDir private static Path directory;

  @SuppressWarnings("NullAway.Init")
  private static SimulatingJvm jvm;

  @BeforeAll
  static void start() throws IOException {
    jvm = new SimulatingJvm(directory);
  }

  @AfterAll
  static void end() {
    jvm.close();
  }

  private static void assertResult(Class<?> scenes, String scene, String start) throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Played played = jvm.play(scenes, scene, seed);
      assertThat(played.result()).as("seed %d", seed).startsWith(start);
      assertThat(played.doubts()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      sleepForADay     | 24
      waitAndNotify    | told
      timeOutAFuture   | late
      loseAnUpdate     | true
      keepStaticsApart | [first] [[second], nobody]
      keepHandlersApart | [other: null, java.lang.IllegalStateException]
      forgetAKilledHeap | true
      kill             | 137 []
      terminate        | 143 [hook]
      pause            | 2 3
      failAThread      | false 1 true
      pauseAThread     | true true true
      shiftAClock      | 3
      spinUntilATimer  | left
      spinAndThenWork  | true
          pollInVain       | true true
          pollForAStore    | true
      """)
  void shouldRunThreadsAsAMachineDoes(String scene, String result) throws IOException {
    assertResult(ThreadScenes.class, scene, result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      echo                | true
      writeToAPausedPeer  | true
          spinOnAFullWindow   | 0
      readFromAKilledPeer | -1
      readFromASilentPeer | java.net.SocketTimeoutException
      dialNobody          | java.net.ConnectException
      openADatagramSocket | java.io.IOException: UDP is not simulated
      startAChild         | java.io.IOException: A simulated process cannot start
      """)
  void shouldConnectProcessesAsTcpDoesAndReachNothingReal(String scene, String result)
      throws IOException {
    assertResult(NetworkScenes.class, scene, result);
  }

  private static Stream<Method> questions() {
    return Stream.of(JdkScenes.class.getDeclaredMethods())
        .filter(method -> Modifier.isPublic(method.getModifiers()));
  }

  @ParameterizedTest
  @MethodSource("questions")
  void shouldAnswerAsTheRealJdkDoes(Method question) throws Exception {
    String real = String.valueOf(question.invoke(null));
    for (int seed = 1; seed <= SEEDS; seed++) {
      Played played = jvm.play(JdkScenes.class, question.getName(), seed);
      assertThat(played.result()).as("seed %d", seed).isEqualTo(real);
      assertThat(played.doubts()).isEmpty();
    }
  }

  @Test
  void shouldSplitOnlyPacketsOfSeveralSegments() throws IOException {
    assertResult(TransferScenes.class, "sendSmallMessages", "false false");
    assertResult(TransferScenes.class, "sendSeveralSegments", "false true");
  }

  @Test
  void shouldShortenALargeWriteWithSomeSeeds() throws IOException {
    List<String> results = new ArrayList<>();
    for (int seed = 1; seed <= 12; seed++) {
      results.add(jvm.play(TransferScenes.class, "sendLargeMessages", seed).result());
    }
    assertThat(results).containsOnly("true true", "false true");
  }

  @Test
  void shouldFreeTheLocksOfAKilledProcess() throws IOException {
    assertResult(TransferScenes.class, "lockWhatAKilledProcessHeld", "true");
  }

  @Test
  void shouldRepeatASeedInAColdJvmAndNoOtherSeed() throws IOException {
    Played other = jvm.play(ThreadScenes.class, "race", 8);
    Played warm = jvm.play(ThreadScenes.class, "race", 7);
    try (SimulatingJvm cold = new SimulatingJvm(directory)) {
      assertThat(cold.play(ThreadScenes.class, "race", 7)).isEqualTo(warm);
    }
    assertThat(other.result()).isNotEqualTo(warm.result());
    assertThat(other.fingerprint()).isNotEqualTo(warm.fingerprint());
  }

  @Test
  void shouldGiveAChangedBuildTheSameTimesAndRandomNumbers() throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      String[] baseline = jvm.play(PairScenes.class, "baseline", seed).result().split(" ");
      String[] changed = jvm.play(PairScenes.class, "changedBuild", seed).result().split(" ");

      assertThat(IntStream.range(0, baseline.length).filter(i -> baseline[i].equals(changed[i])))
          .as("equal answers with seed %d", seed)
          .hasSizeGreaterThan(190);
    }
  }

  @Test
  void shouldShowATaskOnItsWayToAPool() throws IOException {
    int seen = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      seen += Integer.parseInt(jvm.play(PairScenes.class, "seeAHandOver", seed).result());
    }
    assertThat(seen).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"parkAfterASleep, true false", "paceALoad, true", "serveSteadily, true"})
  void shouldWaitAsLongAsAMachineDoes(String scene, String result) throws IOException {
    assertResult(PairScenes.class, scene, result);
  }

  @Test
  void shouldSlowDownAndNameAThreadBeyondItsBudget() throws IOException {
    Played played = jvm.play(PairScenes.class, "serveInAHotLoop", 1);

    assertThat(played.result()).isEqualTo("true");
    assertThat(played.doubts()).isEqualTo("hot: pull-N");
  }

  @Test
  void shouldFreeTheNativeMemoryOfAnEarlierTrial() throws IOException {
    assertThat(jvm.play(MemoryScenes.class, "leaveAnArena", 1).result()).isEqualTo("true");

    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> jvm.play(MemoryScenes.class, "collect", 1).result().equals("false"));
  }

  @Test
  void shouldLetNoTemporaryFileReachALaterTrial() throws IOException {
    String[] first = jvm.play(ThreadScenes.class, "makeTemporaryFiles", 1).result().split(" ");
    String[] again = jvm.play(ThreadScenes.class, "makeTemporaryFiles", 1).result().split(" ");

    assertThat(again[2]).isEqualTo(first[2]);
    assertThat(Stream.of(first[0], first[1], again[0], again[1]).map(Path::of))
        .doesNotHaveDuplicates()
        .allSatisfy(file -> assertThat(file).isAbsolute().doesNotExist());
  }

  @ParameterizedTest
  @CsvSource({"workForLong, workForLong", "workInTwoLoops, count", "workUntilKilled, count"})
  void shouldDoubtATrialInWhichItHeldWorkBack(String scene, String loop) throws IOException {
    assertThat(jvm.play(ThreadScenes.class, scene, 1).doubts())
        .contains("ThreadScenes." + loop, "held it back");
  }

  @Test
  void shouldEndATrialInWhichAllThreadsWait() throws IOException {
    try (SimulatingJvm spoilt = new SimulatingJvm(directory)) {
      assertThat(spoilt.play(ThreadScenes.class, "deadlock", 1).doubts()).contains("wait for ever");
    }
  }
}
