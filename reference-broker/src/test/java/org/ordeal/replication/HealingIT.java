package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.store.FileSystemDisk;
import org.ordeal.timing.ManualClock;

/**
 * Damage to the files of a group of three. {@code -Dordeal.damages=200} sets the number of random
 * trials, and {@code -Dordeal.seed} the seed of the first.
 */
class HealingIT {
  private static final int TRIALS = Integer.getInteger("ordeal.damages", 12);
  private static final int FIRST_SEED = Integer.getInteger("ordeal.seed", 0);
  private static final int GROUPS = 4;
  private static final int SEGMENT_BYTES = 4096;
  private static final int MAX_RECORD_BYTES = 250;

  @TempDir Path root;
  private final ManualClock clock = new ManualClock();
  private final List<Member> members;
  private final Map<Integer, JRaftReplica> running = new TreeMap<>();
  private final List<String> acknowledged = new ArrayList<>();
  private int expired;

  HealingIT() throws IOException {
    members = Drafts.members(3);
  }

  private void start(int... which) throws IOException {
    var storage =
        new ReplicaConfig.Storage(
            Flush.SYNC,
            Duration.ofSeconds(1),
            0,
            new ReplicaConfig.FileSizes(SEGMENT_BYTES, 40, 40),
            Drafts.RETENTION,
            2,
            2);
    for (var i : which) {
      var config =
          new ReplicaConfig(
              "Healing",
              "n" + i,
              members,
              store(i),
              store(i).resolve("commitlog"),
              Drafts.HOST,
              storage,
              new ReplicaConfig.Elections(Duration.ofMillis(400), Drafts.PEER_WAIT),
              clock);
      running.put(i, new JRaftReplica(config, new FileSystemDisk()));
    }
  }

  private Path store(int member) {
    return root.resolve("live/n" + member);
  }

  private void stop(int member) {
    Objects.requireNonNull(running.remove(member)).close();
  }

  @AfterEach
  void stopAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }

  /** Runs the members' background work until a condition holds. */
  private void until(Callable<Boolean> condition) {
    org.awaitility.Awaitility.await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofSeconds(40))
        .until(
            () -> {
              clock.advance(Duration.ZERO);
              return condition.call();
            });
  }

  private Replica leader() {
    while (true) {
      for (var replica : running.values()) {
        if (replica.role().leads()) {
          return replica;
        }
      }
      until(() -> running.values().stream().anyMatch(one -> one.role().leads()));
    }
  }

  private void send(int count) throws Exception {
    for (var i = 0; i < count; i++) {
      var body = "body-%03d".formatted(acknowledged.size());
      Drafts.store(
          this::leader, Drafts.draft("T", 0, body, "KEYS\u0001k" + acknowledged.size() + "\u0002"));
      acknowledged.add(body);
    }
  }

  private void awaitApplied() {
    until(
        () ->
            running.values().stream()
                .allMatch(one -> one.maxOffset("T", 0) == acknowledged.size()));
  }

  private void expire() {
    awaitApplied();
    clock.advance(Drafts.RETENTION.plusDays(1));
    expired = (int) leader().minOffset("T", 0);
    assertThat(expired).isPositive();
  }

  /** Returns whether a member serves all messages, and asserts that none is wrong. */
  private boolean servesAll(Replica replica) {
    var all = true;
    for (var offset = expired; offset < acknowledged.size(); offset++) {
      var found = replica.fetch("T", 0, offset, 1, 1000, Replica.TagFilter.ALL);
      all &= found.count() == 1;
      if (found.count() == 1) {
        assertThat(Drafts.body(ByteBuffer.wrap(found.messages())))
            .isEqualTo(acknowledged.get(offset));
      }
    }
    return all;
  }

  private void assertHeals() throws Exception {
    until(() -> running.values().stream().allMatch(this::servesAll));
    send(1);
    awaitApplied();
    until(() -> leader().members().size() == 3);
    for (var member : running.entrySet()) {
      assertThat(text(store(member.getKey())))
          .contains(acknowledged.subList(expired, acknowledged.size()));
      for (var i = expired; i < acknowledged.size(); i++) {
        assertThat(member.getValue().messagesByKey("T", "k" + i, 9, 0, Long.MAX_VALUE)).hasSize(1);
      }
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (var paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static List<Path> segments(Path store) throws IOException {
    var log = store.resolve("commitlog");
    return new FileSystemDisk()
        .list(log).stream().filter(name -> name.matches("\\d{20}")).map(log::resolve).toList();
  }

  private static String text(Path store) throws IOException {
    return text(segments(store));
  }

  private static String text(List<Path> files) throws IOException {
    var text = new StringBuilder();
    for (var file : files) {
      text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    return text.toString();
  }

  private void damage(int member, int message) throws IOException {
    for (var segment : segments(store(member))) {
      var at = text(List.of(segment)).indexOf(acknowledged.get(message));
      if (at >= 0) {
        try (var file = new FileSystemDisk().open(segment)) {
          file.write(ByteBuffer.allocate(1), at);
        }
      }
    }
  }

  @Test
  void shouldRepairWhatAReaderFindsAndWhatNobodyReads() throws Exception {
    start(0, 1, 2);
    send(60);
    awaitApplied();
    damage(0, 10);
    damage(1, 10);
    damage(2, 50);
    assertThat(servesAll(Objects.requireNonNull(running.get(0)))).as("at the first try").isTrue();
    until(() -> text(store(1)).contains("body-010") && text(store(2)).contains("body-050"));
    assertHeals();
  }

  /** Copies one record over the next one of the same size, as a misdirected write does. */
  private void misdirect(int member, int message) throws IOException {
    var segment = segments(store(member)).getFirst();
    var text = text(List.of(segment));
    var from = text.lastIndexOf("ORDL", text.indexOf(acknowledged.get(message - 1)));
    var to = text.lastIndexOf("ORDL", text.indexOf(acknowledged.get(message)));
    try (var file = new FileSystemDisk().open(segment)) {
      file.write(ByteBuffer.wrap(Files.readAllBytes(segment), from, to - from), to);
    }
    assertThat(text(store(member))).doesNotContain(acknowledged.get(message));
  }

  @Test
  void shouldNotServeAnIntactMessageThatWasWrittenToTheWrongPlace() throws Exception {
    start(0, 1, 2);
    send(10);
    awaitApplied();
    clock.advance(Duration.ZERO); // The check of the whole log is over.
    misdirect(0, 5);
    misdirect(1, 5);

    assertThat(servesAll(Objects.requireNonNull(running.get(0)))).isTrue();
    assertThat(
            Objects.requireNonNull(running.get(1)).messagesByKey("T", "k5", 9, 0, Long.MAX_VALUE))
        .extracting(found -> Drafts.body(ByteBuffer.wrap(found)))
        .containsExactly("body-005");
  }

  @Test
  void shouldExpireSegmentsAlthoughTheirBaseImagesAreDamaged() throws Exception {
    start(0, 1, 2);
    send(60);
    awaitApplied();
    clock.advance(Duration.ZERO);
    for (var file : files(store(0).resolve("state"))) {
      if (file.getFileName().toString().startsWith("base-")) {
        Files.write(file, new byte[3]);
      }
    }
    clock.advance(Drafts.RETENTION.plusDays(1));
    until(() -> segments(store(0)).size() == 1);
  }

  @Test
  void shouldWaitForTheOnlyCopyOfAnEntryThatAFollowerNeeds() throws Exception {
    start(0, 1, 2);
    send(1);
    awaitApplied();
    stop(2);
    send(40);
    awaitApplied();
    stopAll();
    damage(0, 10);
    damage(1, 30);
    start(0, 2);
    until(() -> Objects.requireNonNull(running.get(0)).raftNode() == null);
    start(1);
    assertHeals();
  }

  @Test
  void shouldHealWhereEachMemberHasLostAVoteFile() throws Exception {
    start(0, 1, 2);
    send(5);
    awaitApplied();
    stopAll();
    Files.delete(store(0).resolve("vote"));
    Files.delete(store(1).resolve("vote-copy"));
    Files.write(store(2).resolve("vote"), new byte[0]);
    start(0, 1, 2);
    assertHeals();
  }

  @Test
  void shouldGoOnWhereNoCopyIsLeft() throws Exception {
    start(0, 1, 2);
    send(30);
    awaitApplied();
    for (var member : running.keySet()) {
      damage(member, 10);
    }
    until(() -> leader().fetch("T", 0, 10, 32, 1000, Replica.TagFilter.ALL).nextOffset() == 11);
    assertThat(leader().fetch("T", 0, 10, 32, 1000, Replica.TagFilter.ALL).status())
        .isEqualTo(Fetch.Status.DAMAGED);
    expired = 11;
    until(
        () ->
            leader().commitOffsets(List.of()).get() instanceof AppendOutcome.Appended
                && servesAll(leader()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRejoinByASnapshotAndKeepNoByteOfItAfterItExpires(boolean damaged) throws Exception {
    start(0, 1, 2);
    send(5);
    awaitApplied();
    stop(2);
    if (damaged) {
      damage(2, 4);
    }
    send(50);
    expire();
    start(2);
    assertHeals();
    send(50);
    expire();
    stopAll();
    assertThat(text(files(root))).doesNotContain(acknowledged.subList(0, expired));
  }

  /** Half of the groups have deleted segments, and half are damaged after a kill. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void shouldLoseNothingAndServeNothingWrongAfterRandomDamage(int group) throws Exception {
    start(0, 1, 2);
    send(50);
    if (group % 2 == 1) {
      expire();
    }
    stopAll();
    start(0, 1, 2);
    send(60);
    awaitApplied();
    until(
        () ->
            running.values().stream()
                .map(Replica::status)
                .allMatch(one -> one.stableCommitLogOffset() == one.maxCommitLogOffset()));
    clock.advance(Duration.ZERO);
    if (group < 2) {
      stopAll();
    }
    copy("live", "intact");
    stopAll();
    var count = acknowledged.size();
    for (var seed = FIRST_SEED; seed < FIRST_SEED + TRIALS; seed++) {
      if (seed % GROUPS == group) {
        copy("intact", "live");
        trial(seed);
        stopAll();
        acknowledged.subList(count, acknowledged.size()).clear();
      }
    }
  }

  private void copy(String from, String to) throws IOException {
    new FileSystemDisk().deleteTree(root.resolve(to));
    for (var file : files(root.resolve(from))) {
      var target = root.resolve(to).resolve(root.resolve(from).relativize(file));
      Files.createDirectories(target.getParent());
      Files.copy(file, target);
    }
  }

  private enum Harm {
    FLIP,
    ZERO,
    GARBAGE,
    TRUNCATE,
    DELETE
  }

  /** Harm to the bytes between two offsets of a file. */
  private record Damage(Path file, Harm harm, int from, int to) {
    boolean mayShareARecord(Damage other) {
      return file.getFileName().equals(other.file.getFileName())
          && from < other.to + MAX_RECORD_BYTES
          && other.from < to + MAX_RECORD_BYTES;
    }

    void inflict(Random random) throws IOException {
      var bytes = Files.readAllBytes(file);
      for (var at = from; at < to; at++) {
        bytes[at] = (byte) (harm == Harm.ZERO ? 0 : bytes[at] ^ (1 << random.nextInt(8)));
      }
      Files.write(file, harm == Harm.TRUNCATE ? Arrays.copyOf(bytes, from) : bytes);
      if (harm == Harm.DELETE) {
        Files.delete(file);
      }
    }
  }

  private Damage choose(int member, Random random) throws IOException {
    var files =
        random.nextBoolean()
            ? segments(store(member))
            : files(store(member)).stream().filter(file -> file.toFile().length() > 0).toList();
    var file = files.get(random.nextInt(files.size()));
    var harm = Harm.values()[random.nextInt(Harm.values().length)];
    var size = (int) Files.size(file);
    var from = harm == Harm.DELETE || random.nextInt(8) == 0 ? 0 : random.nextInt(size);
    var length =
        switch (harm) {
          case FLIP -> 1;
          case ZERO, GARBAGE -> 512;
          case TRUNCATE, DELETE -> size;
        };
    return new Damage(file, harm, from, Math.min(size, from + length));
  }

  /** Damages a file of each member, but no record on all three. */
  private void trial(int seed) throws Exception {
    var random = new Random(new java.util.SplittableRandom(seed).nextLong());
    var damages = new ArrayList<Damage>();
    var forgetful = 0;
    for (var member = 0; member < 3; member++) {
      var damage = choose(member, random);
      if (member < 2 || !damages.stream().allMatch(damage::mayShareARecord)) {
        var promises = damage.file.equals(segments(store(member)).getLast());
        forgetful +=
            promises && (damage.harm == Harm.TRUNCATE || damage.harm == Harm.DELETE) ? 1 : 0;
        damage.inflict(random);
        damages.add(damage);
      }
    }
    System.out.printf("Seed %d, %d members lose their vote: %s%n", seed, forgetful, damages);
    try {
      start(0, 1, 2);
      if (forgetful < 2) {
        assertHeals();
      } else { // No majority may vote, so an operator has to decide.
        clock.advance(Duration.ZERO);
        running.values().forEach(this::servesAll);
        assertThat(text(store(0)) + text(store(1)) + text(store(2)))
            .contains(acknowledged.subList(expired, acknowledged.size()));
      }
    } catch (Exception | AssertionError e) {
      throw new AssertionError("Seed " + seed + ": " + damages, e);
    }
  }
}
