package org.ordeal.suite.draw;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.SeededRandom;

/** Draws some of the settings of a build, most often those of a focus. Immutable. */
public final class SettingDraw {
  /** The most switches of a focus that a trial can have on average, if it reads many. */
  private static final double MAX_OF_FOCUS = 12;

  /** Shares of a focus's switches. Some bugs need three of them on, and others need most off. */
  private static final List<Double> SHARES_OF_FOCUS = List.of(0.1, 0.5, 0.9);

  /** A method hardly runs without its only guard. Of several guards, each may be the needed one. */
  private static final double SHARE_OF_ONLY_GUARD = 0.9;

  private final List<Setting> settings;

  SettingDraw(List<Setting> settings) {
    this.settings = List.copyOf(settings);
  }

  /**
   * Returns settings that a run may have.
   *
   * @param density the share of the switches that are set, apart from those of the focus
   */
  Map<String, String> draw(RunPlan plan, Focus focus, double density, SeededRandom random) {
    double share = random.split("share of the focus").pick(SHARES_OF_FOCUS);
    double ofRead = share * room(focus.read());
    double ofNear = share * room(focus.near()) * 2 / 3;
    List<Setting> guards =
        settings.stream().filter(one -> focus.guards().contains(one.name())).toList();
    Map<String, String> drawn = new TreeMap<>();
    for (Setting setting : settings) {
      SeededRandom own = random.split(setting.name());
      double chance = setting.isSwitch() ? density : density / 4;
      if (guards.equals(List.of(setting)) && !setting.values().contains("false")) {
        chance = SHARE_OF_ONLY_GUARD;
      } else if (focus.read().contains(setting.name())) {
        chance = Math.max(chance, setting.isSwitch() ? ofRead : ofRead / 2);
      } else if (focus.near().contains(setting.name())) {
        chance = Math.max(chance, setting.isSwitch() ? ofNear : ofNear / 4);
      }
      String value = own.pick(setting.values());
      if (own.nextDouble() < chance && takes(plan, setting.name(), value)) {
        drawn.put(setting.name(), value);
        drawn.putAll(BuildSettings.companions(setting.name()));
      }
    }
    return drawn;
  }

  private double room(Set<String> names) {
    long switches =
        settings.stream().filter(one -> one.isSwitch() && names.contains(one.name())).count();
    return Math.min(1, MAX_OF_FOCUS / Math.max(1, switches));
  }

  private static boolean takes(RunPlan plan, String name, String value) {
    Servers cluster = plan.request().cluster();
    return GivenProperties.refusal(
            name,
            value,
            cluster.topology(),
            cluster.flush(),
            plan.workload().brokerProperties(),
            plan.request().load().time())
        .isEmpty();
  }

  /** Groups settings, each with the properties without which it does not work or has no effect. */
  public static List<Set<String>> withCompanions(Set<String> names) {
    Set<String> leading = new TreeSet<>(names);
    names.forEach(name -> leading.removeAll(BuildSettings.companions(name).keySet()));
    return leading.stream()
        .<Set<String>>map(name -> Sets.union(Set.of(name), BuildSettings.companions(name).keySet()))
        .toList();
  }
}
