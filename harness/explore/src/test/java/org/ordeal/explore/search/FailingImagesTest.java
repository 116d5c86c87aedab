package org.ordeal.explore.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;
import org.ordeal.verdict.findings.ImageEvidence;

class FailingImagesTest {

  private static final List<FileClass> FILES =
      List.of(FileClass.COMMIT_LOG, FileClass.QUEUE, FileClass.INDEX);
  private static final int[] ALL = IntStream.range(0, 30).toArray();

  /** The loss of write 19 is a known defect. */
  private static final FailingImages.DefectLookup DEFECTS =
      (_, _, image) ->
          image.writes().stream().anyMatch(write -> write.path().equals("19"))
              ? new DefectMatch("old", "", "", Map.of())
              : null;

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
    FailingImages failures = new FailingImages(process, DEFECTS, () -> true, _ -> {});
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
      FailingImages failures = new FailingImages(process, DEFECTS, () -> time, _ -> {});
      Image image = FakeImage.losing(ALL);
      failures.shown(image, process.recover(image, image.moment()));
      FailureGroup group = groups(failures).getFirst();
      assertThat(group.fails()).isTrue();
      assertThat(group.shrunk()).isEqualTo(time);
      assertThat(group.story().losses()).hasSize(time ? 1 : ALL.length);
    }
  }

  @Test
  void shouldNameTheDamageThatStopsTimers() {
    ImageAnomaly stopped = new ImageAnomaly(AnomalyKind.NEVER_DELIVERED, "");
    ImageAnomaly damage = new ImageAnomaly(AnomalyKind.DAMAGED_STORE, "");
    ImageResult both = new ImageResult(List.of(stopped, damage), Obligations.NONE);
    FailingImages failures = new FailingImages((_, _) -> both, DEFECTS, () -> false, _ -> {});
    failures.shown(FakeImage.losing(3), both);

    assertThat(failures.groups())
        .extracting(kept -> kept.group().anomaly())
        .containsExactly(damage);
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
  void shouldLetNoKnownDefectHideANewOneInTheSameFiles() throws Exception {
    Recoverer broker = losesIf(lost -> lost.contains(19) || lost.contains(12));
    FailingImages known = propose(broker, broker, FakeImage.losing(19), FakeImage.losing(19, 3));
    FailingImages both = propose(broker, broker, FakeImage.losing(19), FakeImage.losing(12));

    assertThat(groups(known)).hasSize(1);
    assertThat(known.hasNewFailure()).isFalse();
    assertThat(groups(both))
        .extracting(group -> group.known() == null)
        .containsExactly(false, true);
    assertThat(both.hasNewFailure()).isTrue();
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
