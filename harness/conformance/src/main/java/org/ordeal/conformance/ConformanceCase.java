package org.ordeal.conformance;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.conformance.Brokers.SharedStep;
import org.ordeal.conformance.RequestTemplates.Receiver;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Comparison;

/**
 * One case: what it shows, and the requests that show it.
 *
 * @param area the area it belongs to, such as {@code sending}
 * @param name unique within its area
 * @param shows one sentence that the documentation has too
 * @param given steps that must succeed and are not compared
 * @param steps what is compared
 */
public record ConformanceCase(
    String area, String name, String shows, List<Step> given, List<Step> steps) {

  /** The area about the NameServer. */
  public static final String NAMESERVER = "nameserver";

  /** Requests and properties after which a broker acts by itself at a later time. */
  private static final Pattern STARTS_A_CLOCK =
      Pattern.compile("^(pop|sendBack)|TRAN_MSG|DELAY|TIMER_|%RETRY%|(?i:timeout)");

  public ConformanceCase {
    given = List.copyOf(given);
    steps = List.copyOf(steps);
  }

  /** Returns its area and name, such as {@code sending/first-message}. */
  public String id() {
    return area + "/" + name;
  }

  /** Returns whether its requests are generated, so that another try would not repeat them. */
  boolean generated() {
    return steps.stream().anyMatch(step -> step.call().equals("sequence"));
  }

  /**
   * Returns the number, from 1, of the first step whose answer can change if it comes late, since
   * the broker's clock has run on; 0 for none. Cases with a race or a restart allow for lateness.
   */
  int firstRaceWithAClock() {
    List<Step> all = Stream.concat(given.stream(), steps.stream()).toList();
    int first = Iterables.indexOf(all, ConformanceCase::startsAClock);
    boolean allows = !events().isEmpty() || all.stream().anyMatch(one -> one.call().equals("race"));
    return first < 0 || allows ? 0 : Math.max(1, first + 1 - given.size());
  }

  private static boolean startsAClock(Step step) {
    return step.options().begin()
        || step.options().window().repeatMillis() > 0
        || STARTS_A_CLOCK.matcher(step.call() + step.arguments()).find();
  }

  List<SharedStep> events() {
    return Stream.concat(given.stream(), steps.stream())
        .flatMap(step -> SharedStep.of(step).stream())
        .toList();
  }

  /** Returns the time for which it repeats requests: a lower bound of its duration. */
  int repeatMillis() {
    return steps.stream().mapToInt(step -> step.options().window().repeatMillis()).sum();
  }

  boolean testsNameServer() {
    return area.equals(NAMESERVER)
        || Stream.concat(given.stream(), steps.stream())
            .allMatch(step -> RequestTemplates.receiver(step) == Receiver.NAMESERVER);
  }

  /** Returns its result before any try has ended. */
  public Case unfinished() {
    var none = new Comparison(CaseStatus.UNFINISHED, List.of(), List.of(), "Interrupted.", 0, 0);
    return new Case(area, name, shows, none, 0);
  }
}
