package org.ordeal.suite.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.search.CodeReach.Choice;
import org.ordeal.suite.search.CodeReach.Parent;

class CodeReachTest {
  private static final CodePlace HOT = new CodePlace("store/Log", "append", 7, 0);
  private static final CodePlace RARE = new CodePlace("store/Log", "<init>", 9, 1);

  private static RunSpec trial(int number) {
    return RunSpec.of("durability").withSeed(number + 1);
  }

  private static Parent passed(int number) {
    return new Parent(trial(number), false, 0);
  }

  /** Returns eight trials, of which only the first has passed the rare place. */
  private static CodeReach eightTrials(CodeReach first) {
    CodeReach reach = first;
    for (int number = 1; number < 8; number++) {
      reach = reach.after(Set.of(HOT), number, passed(number));
    }
    return reach;
  }

  @Test
  void shouldChooseTheTrialOfARarePlaceAndForgetTheOthers() {
    CodeReach reach = eightTrials(CodeReach.NONE.after(Set.of(HOT, RARE), 0, passed(0)));

    assertThat(reach.rarest(8)).contains(new Choice(0, trial(0), RARE));
    assertThat(reach.parents()).containsOnlyKeys(0, 7);
    assertThat(Documents.strict("reach", Documents.text(reach), CodeReach.class)).isEqualTo(reach);
  }

  @Test
  void shouldVaryATrialWithASymptomOnlyForLackOfAnother() {
    Parent failed = new Parent(trial(8), true, 0);
    CodeReach onlyFailed = eightTrials(CodeReach.NONE).after(Set.of(RARE), 8, failed);
    CodeReach both =
        eightTrials(CodeReach.NONE.after(Set.of(RARE), 0, passed(0)))
            .after(Set.of(RARE), 8, failed);

    assertThat(onlyFailed.rarest(9)).map(Choice::trial).contains(8);
    assertThat(both.rarest(9)).map(Choice::trial).contains(0);
  }

  @Test
  void shouldGiveUpAPlaceThatNoVariationReachesUntilItIsRareAgain() {
    CodeReach reach =
        eightTrials(CodeReach.NONE.after(Set.of(RARE), 0, passed(0))).varied(0).varied(0);

    assertThat(reach.rarest(10)).isEmpty();
    assertThat(reach.rarest(12)).isPresent();
  }
}
