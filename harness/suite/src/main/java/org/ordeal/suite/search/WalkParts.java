package org.ordeal.suite.search;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Set;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.suite.draw.SettingDraw;
import org.ordeal.suite.draw.WalkDraw;
import org.ordeal.suite.search.TrialShrinker.Dimension;

/** The parts of a walk that shrinking can take out. The sizes of its files stay. */
final class WalkParts {
  static final List<Dimension<StoreWalk, ?>> DIMENSIONS =
      List.of(
          new Dimension<>(StoreWalk::steps, (walk, steps) -> walk.with(steps)),
          new Dimension<>(WalkParts::settings, WalkParts::withSettings));

  private WalkParts() {}

  private static List<Set<String>> settings(StoreWalk walk) {
    return SettingDraw.withCompanions(
        Maps.filterKeys(walk.properties(), name -> !WalkDraw.isOfFiles(name)).keySet());
  }

  private static StoreWalk withSettings(StoreWalk walk, List<Set<String>> parts) {
    return walk.with(
        Maps.filterKeys(
            walk.properties(),
            name ->
                WalkDraw.isOfFiles(name) || parts.stream().anyMatch(one -> one.contains(name))));
  }
}
