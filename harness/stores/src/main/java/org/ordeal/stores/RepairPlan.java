package org.ordeal.stores;

import java.util.ArrayList;
import java.util.List;

/**
 * One plan for the stores of a group. Immutable.
 *
 * @param evidence how it was tried, or why not; without steps, why there is no plan
 * @param effects what each consumer gains and loses
 * @param remaining the damage that it leaves
 */
public record RepairPlan(
    PlanStatus status,
    String evidence,
    List<String> steps,
    List<String> effects,
    List<String> remaining) {

  /** How far a plan is proven. */
  public enum PlanStatus {
    /**
     * The real release has started on an overlay with the repair, and served what the effects say.
     */
    TRIED,
    /** Only the check has judged the repaired files. */
    UNTRIED,
    /** No plan was found, or it did not work. */
    NONE
  }

  /** Returns the absence of a plan, with the rest of a sentence on why. */
  public static RepairPlan none(String reason) {
    return new RepairPlan(PlanStatus.NONE, reason, List.of(), List.of(), List.of());
  }

  /** Returns the plan for a console. */
  public List<String> lines() {
    String title =
        switch (status) {
          case TRIED -> "Repair, tried: ";
          case UNTRIED -> "Repair, untried: ";
          case NONE -> "No repair: ";
        };
    List<String> lines = new ArrayList<>(List.of(title + evidence));
    for (int i = 0; i < steps.size(); i++) {
      lines.add("  %d. %s".formatted(i + 1, steps.get(i)));
    }
    effects.forEach(effect -> lines.add("  effect: " + effect));
    remaining.forEach(damage -> lines.add("  remains: " + damage));
    return lines;
  }
}
