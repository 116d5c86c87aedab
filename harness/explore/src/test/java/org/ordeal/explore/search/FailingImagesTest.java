package org.ordeal.explore.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.recovery.Recoverer;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Confirmation;
import org.ordeal.explore.results.FailureGroup.Story;
import org.ordeal.explore.results.Timeline;
import org.ordeal.explore.search.Image.MissingWrite;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;

class FailingImagesTest {

  private static final List<FileClass> FILES =
      List.of(FileClass.COMMIT_LOG, FileClass.QUEUE, FileClass.INDEX);
  private static final int[] ALL = IntStream.range(0, 30).toArray();

  /** Writes 0 to 9 are to the commit log, 10 to 19 to a queue, and so on. */
  private record FakeImage(List<MissingWrite> losses) implements Image {
    static Image losing(int... writes) {
      return new FakeImage(
          Arrays.stream(writes)
              .mapToObj(
                  write -> new MissingWrite(write, false, write >= 100, FILES.get(write / 10 % 10)))
              .toList());
    }

    @Override
    public ImageEvidence evidence() {
      return new ImageEvidence(
          kinds(),
          losses.stream()
              .map(loss -> new LostWrite("" + loss.write(), WriteDamage.LOST, ""))
              .toList(),
          List.of());
    }

    @Override
    public Moment moment() {
      return Moment.END;
    }

    /** Writes 100 to 119 are the commits of a journal. */
    @Override
    public Image expanded() {
      int first =
          losses.stream()
              .filter(MissingWrite::metadata)
              .mapToInt(MissingWrite::write)
              .min()
              .orElse(120);
      IntStream own = losses.stream().mapToInt(MissingWrite::write).filter(write -> write < 100);
      return losing(IntStream.concat(IntStream.range(first, 120), own).toArray());
    }

    @Override
    public Image with(List<MissingWrite> some) {
      return new FakeImage(some);
    }

    @Override
    public Story story(ImageAnomaly anomaly) {
      List<String> writes = losses.stream().map(loss -> "" + loss.write()).toList();
      return new Story("", writes, new Timeline(0, 0, 0, List.of()));
    }

    @Override
    public void writeTo(Path directory) {}
  }

  /** In these tests, the loss of write 19 is the failure that was there first. */
  private static boolean lacks19(FailureGroup group) {
    return group.story().losses().contains("19");
  }

  private static Recoverer losesIf(Predicate<List<Integer>> lost) {
    return (store, _) ->
        lost.test(((Image) store).expanded().losses().stream().map(MissingWrite::write).toList())
            ? ImageResult.failure(AnomalyKind.LOST, "")
            : new ImageResult(List.of(), Obligations.NONE);
  }

  private static List<FailureGroup> groups(FailingImages failures) throws Exception {
    while (failures.work(null, true)) {
      // until the process has nothing left to do
    }
    return failures.groups().stream().map(FailingImages.Kept::group).toList();
  }

  private static FailingImages propose(Recoverer helper, Recoverer process, Image... images)
      throws Exception {
    FailingImages failures = new FailingImages(process, () -> true, _ -> {});
    for (Image image : images) {
      failures.proposed(helper, image, helper.recover(image, image.moment()));
    }
    return failures;
  }

  @Test
  void shouldShrinkToTheWritesThatMatterAndGroupByThem() throws Exception {
    Recoverer broker = losesIf(lost -> lost.containsAll(List.of(3, 27)));
    assertThat(groups(propose(broker, broker, FakeImage.losing(ALL), FakeImage.losing(3, 11, 27))))
        .singleElement()
        .satisfies(
            group -> {
              assertThat(group.fails()).isTrue();
              assertThat(group.images()).isEqualTo(2);
              assertThat(group.story().losses()).containsExactly("3", "27");
            });
  }

  @Test
  void shouldFindACauseThatAnotherOneHides() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(3) || lost.contains(27));
    assertThat(groups(propose(broker, broker, FakeImage.losing(3), FakeImage.losing(ALL))))
        .extracting(FailureGroup::cause)
        .containsExactlyInAnyOrder(
            List.of("a page of the commit log"), List.of("a page of an index"));
  }

  @Test
  void shouldFindACauseBesideOneThatNeedsNoLoss() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(27));
    FailingImages failures = propose(losesIf(_ -> true), losesIf(_ -> true), FakeImage.losing(3));
    Image later = FakeImage.losing(ALL);
    failures.proposed(broker, later, broker.recover(later, later.moment()));
    assertThat(groups(failures))
        .extracting(FailureGroup::cause)
        .containsExactlyInAnyOrder(List.of(), List.of("a page of an index"));
  }

  @Test
  void shouldBlameTheCommitThatMattersAndNotAnEarlierOne() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(113));
    assertThat(groups(propose(broker, broker, FakeImage.losing(102, 5), FakeImage.losing(108))))
        .extracting(group -> group.story().losses())
        .containsExactly(List.of("113"));
  }

  @Test
  void shouldLetOnlyTheProcessFailAnImage() throws Exception {
    FailingImages failures =
        propose(losesIf(lost -> lost.contains(3)), losesIf(_ -> false), FakeImage.losing(ALL));
    assertThat(failures.groups().getFirst().group().standing()).isEqualTo(Confirmation.PROPOSED);
    assertThat(groups(failures))
        .extracting(FailureGroup::standing)
        .containsExactly(Confirmation.NOT_CONFIRMED);
  }

  @Test
  void shouldShrinkWhatOnlyTheProcessShowsWhileThereIsTime() throws Exception {
    Recoverer process = losesIf(lost -> lost.contains(14));
    for (boolean time : List.of(true, false)) {
      FailingImages failures = new FailingImages(process, () -> time, _ -> {});
      Image image = FakeImage.losing(ALL);
      failures.shown(image, process.recover(image, image.moment()));
      FailureGroup group = groups(failures).getFirst();
      assertThat(group.fails()).isTrue();
      assertThat(group.shrunk()).isEqualTo(time);
      assertThat(group.story().losses()).hasSize(time ? 1 : ALL.length);
    }
  }

  /** Reads an anomaly such as {@code LOST}, or a damage of the store such as {@code TORN_ENTRY}. */
  private static ImageAnomaly anomaly(String name) {
    return Stream.of(DamageKind.values())
        .filter(damage -> damage.name().equals(name))
        .map(damage -> AnomalyDetails.NONE.with("damage", damage))
        .map(details -> new ImageAnomaly(AnomalyKind.DAMAGED_STORE, false, "", -1, details))
        .findAny()
        .orElseGet(() -> new ImageAnomaly(AnomalyKind.valueOf(name), ""));
  }

  /** Returns a broker that shows one anomaly if write 19 is lost, and another for another write. */
  private static Recoverer showing(String known, String other, int write) {
    return (store, _) -> {
      List<Integer> lost = ((Image) store).losses().stream().map(MissingWrite::write).toList();
      return new ImageResult(
          Stream.of(Map.entry(19, known), Map.entry(write, other))
              .filter(cause -> lost.contains(cause.getKey()))
              .map(cause -> anomaly(cause.getValue()))
              .toList(),
          Obligations.NONE);
    };
  }

  /** Returns the groups of some images that the helper, or else the process, has recovered. */
  private static List<FailureGroup> explore(boolean byHelper, Recoverer broker, Image... images)
      throws Exception {
    FailingImages failures = propose(broker, broker, byHelper ? images : new Image[0]);
    for (Image image : byHelper ? new Image[0] : images) {
      failures.shown(image, broker.recover(image, image.moment()));
    }
    return groups(failures);
  }

  /** The last four rows look like effects of the known defect, or like the defect itself. */
  @ParameterizedTest
  @CsvSource({
    "SKIPPED_BY_TAG, VANISHED",
    "LOST, NOT_FOUND_BY_KEY",
    "TORN_ENTRY, BROKEN_CONFIG",
    "LOST, UNEXPECTED",
    "LOST, HIDDEN_MESSAGE",
    "BROKEN_TIMERS, NEVER_DELIVERED",
    "NEVER_DELIVERED, NEVER_DELIVERED"
  })
  void shouldFindANewFailureBesideAKnownDefectInOneImage(String known, String other)
      throws Exception {
    for (boolean byHelper : List.of(true, false)) {
      assertThat(explore(byHelper, showing(known, other, 3), FakeImage.losing(3, 19)))
          .filteredOn(group -> group.fails() && !lacks19(group))
          .extracting(FailureGroup::anomaly, group -> group.story().losses())
          .containsExactly(tuple(anomaly(other), List.of("3")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SKIPPED_BY_TAG, VANISHED",
    "LOST, BROKEN_CONFIG",
    "LOST, BROKEN_TIMERS",
    "UNEXPECTED, HIDDEN_MESSAGE",
    "BROKEN_CONFIG, NEVER_DELIVERED"
  })
  void shouldRuleOnEachViolationOfOneLostWrite(String worst, String other) throws Exception {
    for (boolean byHelper : List.of(true, false)) {
      assertThat(explore(byHelper, showing(worst, other, 19), FakeImage.losing(19, 27)))
          .extracting(FailureGroup::anomaly)
          .containsExactlyInAnyOrder(anomaly(worst), anomaly(other));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LOST, UNEXPECTED",
    "LOST, HIDDEN_MESSAGE",
    "NOT_SERVING, WRONG_ENTRY",
    "BROKEN_TIMERS, NEVER_DELIVERED",
    "WRONG_ENTRY, NEVER_DELIVERED",
    "TORN_ENTRY, TORN_ENTRY"
  })
  void shouldReportNoEffectThatEndsWithItsKnownCause(String known, String effect) throws Exception {
    for (boolean byHelper : List.of(true, false)) {
      assertThat(explore(byHelper, showing(known, effect, 19), FakeImage.losing(19, 27)))
          .singleElement()
          .matches(group -> lacks19(group) && group.images() == 1)
          .extracting(FailureGroup::anomaly)
          .isEqualTo(anomaly(known));
    }
  }

  /** Only the cause of a shrunk group is given back to other images. */
  @Test
  void shouldShrinkAnImageOfTheProcessThatReplacesAProposal() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(19));
    FailingImages failures = new FailingImages(broker, () -> true, _ -> {});
    failures.proposed(broker, FakeImage.losing(19), ImageResult.failure(AnomalyKind.LOST, ""));
    failures.shown(FakeImage.losing(18, 19), ImageResult.failure(AnomalyKind.LOST, ""));

    assertThat(groups(failures)).singleElement().matches(FailureGroup::shrunk);
  }

  /** The process has met the known defect, and has had no time to shrink its image. */
  @ParameterizedTest
  @CsvSource({"27, 1", "26, 0"})
  void shouldTestAnImageForAnotherCauseWhileALargeImageWaits(int write, int news) throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(19) || lost.contains(27));
    FailingImages failures = new FailingImages(broker, () -> true, _ -> {});
    failures.shown(FakeImage.losing(18, 19), ImageResult.failure(AnomalyKind.LOST, ""));
    Recoverer helper = showing("LOST", "UNEXPECTED", 27);
    Image image = FakeImage.losing(19, write);
    failures.proposed(helper, image, helper.recover(image, image.moment()));

    assertThat(failures.groups()).filteredOn(kept -> !lacks19(kept.group())).hasSize(news);
  }

  /** The time may end before anybody has looked for the second cause of that image. */
  @Test
  void shouldKeepALargeImageWhenAnotherOneIsShrunk() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(19) || lost.contains(27));
    FailingImages failures = new FailingImages(broker, () -> true, _ -> {});
    failures.shown(FakeImage.losing(3, 19), ImageResult.failure(AnomalyKind.LOST, ""));
    failures.shown(FakeImage.losing(19, 27), ImageResult.failure(AnomalyKind.LOST, ""));
    failures.work(null, true);

    assertThat(failures.groups()).hasSize(2);
  }

  /** Unshrunk, the image of a known defect would look new when the time is over. */
  @ParameterizedTest
  @CsvSource({"LOST, 1", "VANISHED, 2"})
  void shouldDropALargeImageOnceTheProcessShowsItsCause(AnomalyKind large, int groups)
      throws Exception {
    Recoverer broker = losesIf(_ -> true);
    FailingImages failures = new FailingImages(broker, () -> true, _ -> {});
    failures.proposed(broker, FakeImage.losing(), ImageResult.failure(AnomalyKind.LOST, ""));
    failures.shown(FakeImage.losing(3), ImageResult.failure(large, ""));
    failures.shown(FakeImage.losing(), ImageResult.failure(AnomalyKind.LOST, ""));

    assertThat(failures.groups()).hasSize(groups).allMatch(kept -> kept.group().fails());
  }

  /** The process refutes the shrunk proposal, and confirms a large image with two causes. */
  @ParameterizedTest
  @CsvSource({"27, 1", "26, 0"})
  void shouldTestALargeConfirmedImageForAnotherCause(int write, int news) throws Exception {
    Recoverer helper = losesIf(lost -> lost.contains(3));
    Recoverer process = losesIf(lost -> lost.contains(19) || lost.contains(27));
    Image[] images = {FakeImage.losing(3), FakeImage.losing(3, 19, write)};
    FailingImages failures = propose(helper, process, images);
    failures.work(null, false);
    failures.work(null, false);
    failures.shown(FakeImage.losing(19), ImageResult.failure(AnomalyKind.LOST, ""));

    assertThat(groups(failures)).filteredOn(one -> one.fails() && !lacks19(one)).hasSize(news);
  }

  @Test
  void shouldLetNoViolationFollowFromAWaivedLoss() {
    ImageAnomaly waived = new ImageAnomaly(AnomalyKind.LOST, true, "", -1, AnomalyDetails.NONE);
    List<ImageAnomaly> both = List.of(waived, anomaly("UNEXPECTED"));

    assertThat(new ImageResult(both, Obligations.NONE).independent()).isEqualTo(both);
  }

  @ParameterizedTest
  @CsvSource({"27, 1", "26, 0"})
  void shouldTestEveryImageOfAKnownDefectForAnotherCause(int write, int news) throws Exception {
    Image[] images = new Image[10];
    Arrays.fill(images, FakeImage.losing(19));
    images[9] = FakeImage.losing(19, write);

    assertThat(explore(true, showing("LOST", "LOST", 27), images))
        .filteredOn(group -> !lacks19(group))
        .hasSize(news);
  }

  @ParameterizedTest
  @CsvSource({"27, true", "19, false"})
  void shouldKeepANewFailureAfterManyGroupsOfKnownDefects(int write, boolean isNew)
      throws Exception {
    FailingImages failures = propose(losesIf(_ -> false), losesIf(lost -> lost.contains(write)));
    for (int part = 0; part < 50; part++) {
      AnomalyDetails damaged = AnomalyDetails.of("m" + AnomalyDetails.DIFFERS_IN + part);
      ImageAnomaly known = new ImageAnomaly(AnomalyKind.UNEXPECTED, false, "", -1, damaged);
      failures.shown(FakeImage.losing(19), new ImageResult(List.of(known), Obligations.NONE));
    }
    Recoverer helper = losesIf(lost -> lost.contains(write));
    failures.proposed(helper, FakeImage.losing(write), ImageResult.failure(AnomalyKind.LOST, ""));

    assertThat(groups(failures).stream().anyMatch(group -> !lacks19(group))).isEqualTo(isNew);
  }

  @Test
  void shouldLetNoPermittedLossHideABrokenGuarantee() throws Exception {
    ImageAnomaly waived = new ImageAnomaly(AnomalyKind.LOST, true, "", -1, AnomalyDetails.NONE);
    ImageAnomaly broken =
        new ImageAnomaly(AnomalyKind.UNCOMMITTED_VISIBLE, false, "", -1, AnomalyDetails.NONE);
    Recoverer helper = (_, _) -> new ImageResult(List.of(waived), Obligations.NONE);
    Recoverer process = (_, _) -> new ImageResult(List.of(waived, broken), Obligations.NONE);

    assertThat(groups(propose(helper, process, FakeImage.losing(3))))
        .extracting(FailureGroup::fails)
        .containsExactly(true, false);
  }

  @Test
  void shouldLetNoFailureHideOneInAnotherFolderOfTheSameClass() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(19) || lost.contains(12));
    FailingImages known = propose(broker, broker, FakeImage.losing(19), FakeImage.losing(19, 3));
    FailingImages both = propose(broker, broker, FakeImage.losing(19), FakeImage.losing(12));

    assertThat(groups(known)).hasSize(1);
    assertThat(groups(both)).extracting(group -> !lacks19(group)).containsExactly(false, true);
    assertThat(both.hasFailure()).isTrue();
  }

  @Test
  void shouldShrinkInTheHelperWhatTheProcessHasFound() throws Exception {
    Recoverer helper = losesIf(lost -> lost.contains(14));
    List<Object> starts = new ArrayList<>();
    FailingImages failures =
        propose(helper, losesIf(lost -> starts.add(lost) && lost.contains(14)));
    failures.shown(FakeImage.losing(ALL), ImageResult.failure(AnomalyKind.LOST, ""));

    assertThat(failures.work(helper, true)).isTrue();
    assertThat(starts).containsExactly(List.of(14));
  }
}
