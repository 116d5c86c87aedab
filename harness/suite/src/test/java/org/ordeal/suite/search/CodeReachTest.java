package org.ordeal.suite.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.search.CodeReach.Choice;

class CodeReachTest {
  private static final CodePlace HOT = new CodePlace("store/Log", "append", 7, 0);
  private static final CodePlace RARE = new CodePlace("store/Log", "<init>", 9, 1);

  private static RunSpec trial(int number) {
    return RunSpec.of("durability").withSeed(number + 1);
  }

  /** Returns eight trials, of which only the first has passed the rare place. */
  private static CodeReach eightTrials(CodeReach first) {
    CodeReach reach = first;
    for (int number = 1; number < 8; number++) {
      reach = reach.afterPass(Set.of(HOT), number, trial(number));
    }
    return reach;
  }

  @Test
  void shouldChooseTheTrialOfARarePlaceAndForgetTheOthers() {
    CodeReach reach = eightTrials(CodeReach.NONE.afterPass(Set.of(HOT, RARE), 0, trial(0)));

    assertThat(reach.rarest(8)).contains(new Choice(0, trial(0), RARE));
    assertThat(reach.leads()).containsOnlyKeys(0, 7);
    assertThat(Documents.strict("reach", Documents.text(reach), CodeReach.class)).isEqualTo(reach);
  }

  @Test
  void shouldNotVaryATrialThatHadASymptom() {
    assertThat(eightTrials(CodeReach.NONE.afterFailure(Set.of(HOT, RARE))).rarest(8)).isEmpty();
  }

  @Test
  void shouldGiveUpAPlaceThatNoVariationReachesUntilItIsRareAgain() {
    CodeReach reach =
        eightTrials(CodeReach.NONE.afterPass(Set.of(RARE), 0, trial(0))).varied(0).varied(0);

    assertThat(reach.rarest(10)).isEmpty();
    assertThat(reach.rarest(12)).isPresent();
  }
}
