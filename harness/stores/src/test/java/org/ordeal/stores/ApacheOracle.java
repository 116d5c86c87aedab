package org.ordeal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.store.FileTree;

/**
 * Lets a release write a store, damages copies of it, and compares the check with an unchanged
 * broker in a process of its own, from which a consumer pulls over the network.
 */
final class ApacheOracle implements AutoCloseable {
  enum StoreMode {
    PLAIN,
    DLEDGER,
    CONTROLLER
  }

  private static final List<String> QUEUES = List.of("orders/0", "orders/1");
  private static final String GROUP = "shop";
  private static final int MESSAGES = 60;
  private static final int CONSUMED = 3;
  private static final String DELAY_SECONDS = "5";

  /** A broker that should serve all gets much time, and one that should not gets little. */
  private static final Duration LONG_WAIT = Duration.ofSeconds(45);

  private static final Duration SHORT_WAIT = Duration.ofSeconds(8);

  /** The scan's findings that a trial can take back. */
  private static final Set<DamageKind> OPEN_TO_TRIAL =
      Set.of(DamageKind.HIDDEN_MESSAGE, DamageKind.PROGRESS_AHEAD);

  private final String version;
  private final Path directory;
  private final StoreTrial trial;
  private final Map<String, String> settings = new HashMap<>(RealStores.SETTINGS);
  private final Set<String> waiting = new HashSet<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();
  private @Nullable Process controller;

  /** Takes an empty folder to work in. */
  ApacheOracle(String version, StoreMode mode, Path directory) throws IOException {
    this.version = version;
    this.directory = directory;
    trial = RealStores.trial(version, InstantSource.system());
    settings.put("messageDelayLevel", DELAY_SECONDS + "s");
    settings.put("listenPort", "" + RealBroker.freePort()); // 5.1.0 knows a broker by its address
    String peers = "n0-127.0.0.1:" + RealBroker.freePort();
    if (mode == StoreMode.DLEDGER) {
      settings.putAll(Map.of("enableDLegerCommitLog", "true", "dLegerGroup", "g"));
      settings.putAll(Map.of("dLegerSelfId", "n0", "dLegerPeers", peers));
    } else if (mode == StoreMode.CONTROLLER) {
      settings.putAll(Map.of("enableControllerMode", "true", "controllerAddr", peers.substring(3)));
      settings.put("syncBrokerMetadataPeriod", "500");
      startController(peers);
    }
  }

  private void startController(String peers) throws IOException {
    Path home = directory.resolve("controller");
    Properties own = new Properties();
    own.putAll(Map.of("controllerDLegerGroup", "c", "controllerDLegerSelfId", "n0"));
    own.putAll(Map.of("controllerDLegerPeers", peers, "controllerStorePath", home + "/store"));
    own.put("enableElectUncleanMaster", "true"); // for a store that has lost its identity
    controller = RealBroker.launch(version, "controller.ControllerStartup", own, home);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> ConfigFile.text(home.resolve("console.log")).contains("boot success"));
  }

  /** Returns the damages after which the verdict contradicts what the consumer gets. */
  List<String> disagreements(int damages, Random random) throws IOException, InterruptedException {
    Path sound = write();
    List<String> disagreements = new ArrayList<>();
    for (StoreHarm harm : StoreHarm.plan(sound, damages, random)) {
      Path work = directory.resolve("work");
      StoreSource store = copy(sound, work.resolve("store"));
      harm.apply(store.root());
      StoreReport scanned = RealStores.check(List.of(store)).reports().getFirst();
      if (scanned.damages().stream().anyMatch(damage -> !OPEN_TO_TRIAL.contains(damage.kind()))) {
        outcomes.merge("failed by the scan", 1, Integer::sum);
      } else {
        Map<Path, String> before = RealStores.fingerprint(store.root());
        StoreReport report = StoreCheck.of(List.of(store), trial, _ -> {}).reports().getFirst();
        assertThat(RealStores.fingerprint(store.root())).isEqualTo(before);
        boolean passed = report.verdict() == Verdict.PASS;
        String loss = loss(store, work.resolve("home"), passed ? LONG_WAIT : SHORT_WAIT);
        outcomes.merge(
            report.verdict().label() + (loss.isEmpty() ? ", all served" : ", harmful"),
            1,
            Integer::sum);
        boolean undecided = report.trial().status() == TrialSummary.TrialStatus.UNTRIED;
        if (loss.isEmpty() ? report.verdict() == Verdict.FAIL || undecided : passed) {
          disagreements.add("%s: the consumer: [%s]; %s".formatted(harm, loss, report.lines()));
        }
      }
      FileTree.delete(work);
    }
    return disagreements;
  }

  /** Returns the number of damages with each outcome. */
  Map<String, Integer> outcomes() {
    return outcomes;
  }

  private StoreSource source(Path root) {
    return StoreSource.configured(settings, root, root, version);
  }

  private StoreSource copy(Path from, Path to) throws IOException {
    for (Path file : FileTree.files(from)) {
      Path copy = to.resolve(from.relativize(file));
      Files.createDirectories(copy.resolveSibling(""));
      StoreOverlay.copy(file, copy, Files.size(file));
    }
    return source(to);
  }

  /** Writes the sound store, whose timers and delays are pending at its shutdown. */
  private Path write() throws IOException, InterruptedException {
    Path root = directory.resolve("sound");
    try (RealBroker broker = start(root, directory.resolve("writer"))) {
      broker.awaitStart();
      retry(LONG_WAIT, () -> broker.createTopic("orders", QUEUES.size()));
      retry(LONG_WAIT, () -> send(broker, 0, "first", Map.of()));
      for (int i = 1; i < MESSAGES; i++) {
        send(broker, i % 2, "m" + i, Map.of());
        if (i >= 2 * CONSUMED) {
          waiting.add("m" + i);
        }
        if (i % 20 == 10) {
          waiting.add(send(broker, 0, "delay" + i, Map.of("DELAY", "1")));
        }
        if (i % 20 == 5 && !version.startsWith("4.")) {
          waiting.add(send(broker, 1, "timer" + i, Map.of("TIMER_DELAY_SEC", DELAY_SECONDS)));
        }
      }
      for (String queue : QUEUES) {
        broker.consume(GROUP, queue, 0); // creates the group
        broker.commit(GROUP, queue, CONSUMED);
      }
      broker.stop();
    }
    return root;
  }

  private RealBroker start(Path root, Path home) throws IOException {
    Map<String, String> all = new HashMap<>(settings);
    all.put("storePathCommitLog", root + "/commitlog");
    all.put("storePathEpochFile", root + "/epochFileCheckpoint");
    all.put("storePathBrokerIdentity", root + "/brokerIdentity");
    return new RealBroker(StoreSource.of(root, version), all, home);
  }

  private static String send(RealBroker broker, int queue, String id, Map<String, String> more)
      throws IOException {
    Map<String, String> properties = new HashMap<>(more);
    properties.putAll(Map.of("UNIQ_KEY", id, "KEYS", id, "TAGS", "paid"));
    broker.send(QUEUES.get(queue), properties, id.repeat(20).getBytes(UTF_8));
    return id;
  }

  /** Returns what goes wrong for the group; nothing if it gets all its messages, and new ones. */
  private String loss(StoreSource store, Path home, Duration wait) throws IOException {
    try (RealBroker broker = start(store.root(), home)) {
      if (!broker.starts()) {
        return "the broker does not start";
      }
      Set<String> missing = new HashSet<>(waiting);
      for (int queue = 0; queue < QUEUES.size(); queue++) {
        int number = queue;
        retry(LONG_WAIT, () -> missing.add(send(broker, number, "new" + number, Map.of())));
      }
      retry(wait, () -> consume(broker, missing));
      return "";
    } catch (ConditionTimeoutException timeout) {
      return String.valueOf(timeout.getMessage()).replaceAll("\\s+", " ");
    }
  }

  private static void consume(RealBroker broker, Set<String> missing) throws IOException {
    for (String queue : QUEUES) {
      assertThat(broker.storedOffset(GROUP, queue)).as("offset").isEqualTo(CONSUMED);
      for (ByteBuffer record : broker.pull(GROUP, queue, CONSUMED, "paid")) {
        MessageRecords.parse(record)
            .ifPresent(message -> missing.remove(message.property("UNIQ_KEY")));
      }
    }
    assertThat(missing).as("missing").isEmpty();
  }

  private static void retry(Duration time, ThrowingRunnable step) {
    await()
        .atMost(time)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .ignoreException(IOException.class)
        .untilAsserted(step);
  }

  @Override
  public void close() {
    if (controller != null) {
      controller.destroyForcibly().onExit().join();
    }
  }
}
