package org.ordeal.explore.search;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.BrokerCall;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.recovery.Recoverer;
import org.ordeal.explore.recovery.Recoverer.StoreFiles;
import org.ordeal.explore.results.ExplorationResults.AimStatus;
import org.ordeal.explore.results.ExplorationResults.Effort;
import org.ordeal.explore.search.CrashTargets.Aim;
import org.ordeal.explore.search.CrashTargets.CrashTarget;
import org.ordeal.explore.search.ImageGenerator.Generated;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.runner.run.Progress;

/**
 * Tries images for a time: most in the lanes of the helper, and some by the process, which also
 * confirms and has a thread of its own. For one use.
 */
public final class Search {

  /** After the time, images are still shrunk for so long, and proposals tried for twice as long. */
  private static final Duration OVERTIME = Duration.ofSeconds(45);

  /** A slow machine goes into overtime for so many images. */
  private static final int MIN_IMAGES = 40;

  /** Beside a helper, the process rests so many times as long as it took for an image. */
  private static final int REST = 2;

  /** The process records one recovery in so many images. */
  private static final int SECOND_CRASH_TURN = 12;

  /** Aimed images that a whole broker recovers also after the time. */
  private static final int MIN_AIMED_STARTS = 10;

  /** Their records stay in memory. */
  private static final int MAX_SECOND_CRASHES = 16;

  /** Records the recovery of a real broker. */
  public interface RecoveryRecorder {
    /** Starts the process on an image. */
    RecordedStart record(Image first) throws IOException, InterruptedException;
  }

  /**
   * One start of the process.
   *
   * @param recording null if the image itself has failed, or nothing can be recorded
   */
  public record RecordedStart(ImageResult outcome, @Nullable Recording recording) {}

  private final Recording load;
  private final Recoverer process;
  private final RecoveryRecorder recorder;
  private final Progress progress;
  private final Duration time;
  private final ImageGenerator images;
  private final FailingImages failures;
  private final Deque<CrashTarget> forStore;
  private final Deque<CrashTarget> forBroker;
  private final Map<String, AimStatus> aims;
  private final long begun = System.nanoTime();
  private final AtomicLong starts = new AtomicLong();
  private final AtomicLong failing = new AtomicLong();
  private final AtomicInteger busyLanes = new AtomicInteger();
  private final AtomicReference<@Nullable Throwable> thrown = new AtomicReference<>();
  private final Object pause = new Object();

  /** The end of the time or, on a slow machine, of the targeted images. */
  private volatile Duration overtimeFrom;

  private volatile boolean stopped;
  private boolean endsAtFailure = true;
  private long millis;
  private Obligations obligations;

  /** Prepares the search; its time begins now. */
  public Search(
      Recording load,
      RecordedSyncs syncs,
      Recoverer process,
      RecoveryRecorder recorder,
      Duration time,
      long seed,
      Progress progress) {
    this.load = load;
    this.process =
        (store, crash) -> {
          ImageResult outcome = process.recover(store, crash);
          starts.incrementAndGet();
          return patiently(process, store, crash, outcome);
        };
    this.recorder = recorder;
    this.time = time;
    this.overtimeFrom = time;
    this.progress = progress;
    this.images = new ImageGenerator(seed);
    this.failures = new FailingImages(this.process, () -> inOvertime(1), progress::log);
    images.add(load);
    CrashTargets plan = new CrashTargets(load, syncs);
    forStore = new ConcurrentLinkedDeque<>(plan.forStore);
    forBroker = new ConcurrentLinkedDeque<>(plan.forBroker);
    aims = plan.statuses;
    obligations = syncs.obligations();
  }

  /** Repeats a start that hung with the lanes paused: on a slow machine they starve a process. */
  private ImageResult patiently(
      Recoverer broker, StoreFiles store, Moment crash, ImageResult outcome)
      throws IOException, InterruptedException {
    if (outcome.anomalies().stream().noneMatch(one -> one.kind() == AnomalyKind.HANGS)) {
      return outcome;
    }
    synchronized (pause) {
      return broker.recover(store, crash);
    }
  }

  private boolean wantsImages() {
    return within(time) || (inOvertime(1) && images.distinct() < MIN_IMAGES);
  }

  private boolean inOvertime(int times) {
    return within(overtimeFrom.plus(OVERTIME.multipliedBy(times)));
  }

  /** Returns the number of targeted images for which there was no time so far. */
  public int targetsLeft() {
    return forStore.size();
  }

  /** Gives every target to the helper, which must run whole brokers. Call it before the run. */
  public void useHelperAsBroker() {
    forBroker.reversed().forEach(forStore::addFirst);
    forBroker.clear();
  }

  /** Makes the search use its overtime also after a failure. Call it before the run. */
  public void goOnAfterFailures() {
    endsAtFailure = false;
  }

  /** After a failure, overtime could not change the verdict. */
  private boolean isDecided() {
    return endsAtFailure && failures.hasFailure();
  }

  private boolean within(Duration timeout) {
    return !stopped && System.nanoTime() - begun < timeout.toNanos();
  }

  /**
   * Searches until the time is over. After an interruption the results so far stay valid.
   *
   * @param helper the fast way; null if there is none
   * @param lanes the number of images that the helper takes at a time
   * @return the reason why an image could not be judged, which ends the search; empty if all were
   */
  public Optional<String> run(@Nullable Recoverer helper, int lanes) throws InterruptedException {
    List<BrokerCall> works = new ArrayList<>();
    works.add(() -> byProcess(helper));
    for (int lane = 0; helper != null && lane < lanes; lane++) {
      busyLanes.incrementAndGet();
      works.add(() -> byHelper(helper));
    }
    CountDownLatch done = new CountDownLatch(works.size());
    List<Thread> threads =
        works.stream()
            .map(work -> Thread.ofPlatform().name("explore").start(() -> guard(work, done)))
            .toList();
    try {
      boolean told = false;
      while (!done.await(1, TimeUnit.SECONDS) && (within(time) || !isDecided())) {
        if (within(time)) {
          tick();
        } else if (!told) {
          told = true;
          progress.log(
              "finishing: the targeted images, then at most %d s more to confirm and shrink"
                  .formatted(2 * OVERTIME.toSeconds()));
        }
      }
    } finally {
      stopped = true;
      threads.forEach(Thread::interrupt);
      done.await();
      progress.end();
    }
    return switch (thrown.get()) {
      case null -> Optional.empty();
      case IOException unread -> Optional.of("An image was not judged: " + unread.getMessage());
      case Throwable defect -> throw new IllegalStateException("The search has failed.", defect);
    };
  }

  private void guard(BrokerCall work, CountDownLatch done) {
    try {
      work.run();
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      if (!stopped) {
        thrown.set(e);
        stopped = true;
      }
    } finally {
      done.countDown();
    }
  }

  private void tick() {
    double seconds = (System.nanoTime() - begun) / 1e9;
    long tried = images.distinct();
    progress.tick(
        seconds,
        time.toMillis() / 1e3,
        tried,
        Math.max(0, tried - failing.get()),
        tried / seconds,
        "about %.0f images in the end; %d starts of a process"
            .formatted(tried / seconds * time.toMillis() / 1e3, starts.get()));
  }

  private void postponeOvertime() {
    if (!within(time)) {
      overtimeFrom = Duration.ofNanos(System.nanoTime() - begun);
    }
  }

  private void byHelper(Recoverer helper) throws IOException, InterruptedException {
    try {
      while (wantsImages() || (!stopped && targetsLeft() > 0)) {
        if (targetsLeft() > 0) {
          postponeOvertime();
        }
        if (!tryNext(helper, forStore.poll(), false)) {
          return;
        }
      }
    } finally {
      busyLanes.decrementAndGet();
    }
  }

  private void byProcess(@Nullable Recoverer helper) throws IOException, InterruptedException {
    long restUntil = begun;
    int turn = 0;
    for (int i = 0; i < MIN_AIMED_STARTS && !stopped && !forBroker.isEmpty(); i++) {
      tryNext(process, forBroker.poll(), true);
      // Shrink at once: later images join the group, and a failure ends the search.
      do {
        postponeOvertime();
      } while (!stopped && failures.work(helper, true));
    }
    while (inOvertime(2)) {
      boolean alone = busyLanes.get() == 0;
      long start = System.nanoTime();
      // Shrinking by the process takes long, and must not use up the time of a short search.
      if (failures.work(helper, within(time.minus(OVERTIME).minus(OVERTIME)) || !within(time))) {
        continue;
      }
      Deque<CrashTarget> targets = alone && targetsLeft() > 0 ? forStore : forBroker;
      if (wantsImages() && (alone || !targets.isEmpty() || start - restUntil >= 0)) {
        if (turn++ % SECOND_CRASH_TURN == 1 && turn < MAX_SECOND_CRASHES * SECOND_CRASH_TURN) {
          secondCrash(helper);
        } else if (!tryNext(process, targets.poll(), true)) {
          Thread.sleep(50);
        }
        restUntil = System.nanoTime() + REST * (System.nanoTime() - start);
      } else if (alone && !failures.work(helper, true)) {
        return;
      } else {
        Thread.sleep(50);
      }
    }
  }

  /** Recovers an aimed image, or else the generator's next. Returns false if there is none. */
  private boolean tryNext(Recoverer recoverer, @Nullable CrashTarget aimed, boolean byProcess)
      throws IOException, InterruptedException {
    Optional<Generated> next;
    synchronized (pause) {
      next = aimed == null ? images.next() : Optional.of(images.imageOf(aimed));
    }
    if (next.isEmpty()) {
      return false;
    }
    Image image = next.get().image();
    ImageResult outcome = recoverer.recover(image, image.moment());
    boolean served = outcome.anomalies().stream().noneMatch(ImageAnomaly::breaksPlainMessages);
    // In a shared image, the failure of one aim hides the others.
    List<Aim> tried = aimed == null ? List.of() : aimed.aims();
    count(next.get(), outcome, byProcess, served || tried.size() == 1 ? tried : List.of());
    if (byProcess) {
      failures.shown(image, outcome);
    } else {
      failures.proposed(recoverer, image, outcome);
    }
    return true;
  }

  private void secondCrash(@Nullable Recoverer helper) throws IOException, InterruptedException {
    Image first = images.damaged(load);
    for (int tries = 0; helper != null && tries < 20; tries++) {
      if (helper.recover(first, first.moment()).anomalies().isEmpty()) {
        break;
      }
      first = images.damaged(load);
    }
    RecordedStart start = recorder.record(first);
    failures.shown(first, patiently(process, first, first.moment(), start.outcome()));
    Optional.ofNullable(start.recording()).ifPresent(images::add);
    starts.incrementAndGet();
  }

  private synchronized void count(
      Generated generated, ImageResult outcome, boolean byProcess, List<Aim> reached) {
    reached.forEach(aim -> aims.put(aim.name(), AimStatus.REACHED));
    images.judged(generated, byProcess);
    millis = (System.nanoTime() - begun) / 1_000_000;
    failing.addAndGet(outcome.passed() ? 0 : 1);
    List<Obligations.Count> counts = new ArrayList<>(obligations.counts());
    counts.addAll(outcome.obligations().counts());
    obligations = new Obligations(counts);
  }

  /** Returns what has been tried. */
  public synchronized Effort effort() {
    return new Effort(images.distinct(), starts.get(), millis, images.classes(), obligations, aims);
  }

  /** Returns what has been found, the worst first. */
  public List<FailingImages.Kept> groups() {
    if (isDecided()) {
      failures.dropExplained();
    }
    return failures.groups();
  }
}
