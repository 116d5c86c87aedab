package org.ordeal.checks.linearizability;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.ValueText;
import org.ordeal.history.Operation;

/**
 * Operations as bars over time, one a line, as text and as plain data for other pictures. Time is
 * drawn by order of events, not to scale.
 */
final class BarPicture {

  private static final int COLUMNS_PER_EVENT = 3;
  private static final int MAX_LABEL = 44;

  /** Strength of the constraint that an operation puts on the order. */
  enum Constraint {
    /** It is one of those that cannot be put in order. */
    KEPT,
    /** Its completion is the one at which no order is left. */
    FAILING,
    /** It only explains where a value comes from; it may take effect at any time. */
    LOOSENED
  }

  /**
   * One bar.
   *
   * @param invocation begin
   * @param completion end, or null if it never completed
   * @param standing how it is drawn
   */
  record Bar(Operation invocation, @Nullable Operation completion, Constraint standing) {

    Stream<Operation> lines() {
      return Stream.concat(Stream.of(invocation), Stream.ofNullable(completion));
    }

    String label() {
      StringBuilder text = new StringBuilder(invocation.f());
      Object argument = invocation.value();
      if (argument instanceof List<?> pair && readsAnOffset(pair)) {
        text.append(" at ").append(ValueText.show(pair.get(0)));
        if (completion != null && completion.value() instanceof List<?> found) {
          Object value = found.size() == 2 ? found.get(1) : found;
          text.append(" -> ").append(value == null ? "nothing there" : ValueText.show(value));
        }
        return text.toString();
      }
      if (argument != null) {
        text.append(' ').append(ValueText.show(argument));
      }
      if (completion != null && (argument == null || !argument.equals(completion.value()))) {
        text.append(" -> ").append(ValueText.show(completion.value()));
      }
      return text.toString();
    }

    /** A read of a log is invoked with its offset and an empty place for what it finds. */
    private boolean readsAnOffset(List<?> pair) {
      return invocation.f().equals("read") && pair.size() == 2 && pair.get(1) == null;
    }

    Map<String, Object> data() {
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("index", invocation.index());
      data.put("process", invocation.process());
      data.put("f", invocation.f());
      data.put("label", label());
      data.put("invokedAtNanos", invocation.time());
      if (completion != null) {
        data.put("completionIndex", completion.index());
        data.put("completedAtNanos", completion.time());
      }
      if (invocation.node() != null) {
        data.put("node", invocation.node());
      }
      data.put("standing", standing.name().toLowerCase(java.util.Locale.ROOT));
      return data;
    }
  }

  private BarPicture() {}

  /** The bars as lines of text. */
  static String text(List<Bar> bars) {
    List<Long> order = indexes(bars);
    List<String> labels = bars.stream().map(BarPicture::heading).toList();
    int width = labels.stream().mapToInt(String::length).max().orElse(0);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < bars.size(); i++) {
      text.append(labels.get(i)).append(" ".repeat(width - labels.get(i).length() + 2));
      appendBar(text, bars.get(i), order);
      text.append('\n');
    }
    return text.toString();
  }

  private static List<Long> indexes(List<Bar> bars) {
    return bars.stream()
        .filter(bar -> bar.standing != Constraint.LOOSENED)
        .flatMap(Bar::lines)
        .map(Operation::index)
        .sorted()
        .distinct()
        .toList();
  }

  private static String heading(Bar bar) {
    String label = bar.label();
    if (label.length() > MAX_LABEL) {
      label = label.substring(0, MAX_LABEL - 3) + "...";
    }
    return "#" + bar.invocation.index() + " process " + bar.invocation.process() + "  " + label;
  }

  private static void appendBar(StringBuilder text, Bar bar, List<Long> order) {
    int end = order.size() * COLUMNS_PER_EVENT;
    if (bar.standing == Constraint.LOOSENED) {
      text.append(". ".repeat(Math.max(1, end / 2))).append(" at any time");
      return;
    }
    int from = order.indexOf(bar.invocation.index()) * COLUMNS_PER_EVENT;
    text.append(" ".repeat(from)).append('|');
    if (bar.completion == null) {
      text.append("- ".repeat(Math.max(1, (end - from) / 2))).append("> never completed");
      return;
    }
    int to = order.indexOf(bar.completion.index()) * COLUMNS_PER_EVENT;
    text.append("-".repeat(Math.max(0, to - from - 1))).append('|');
    if (bar.standing == Constraint.FAILING) {
      text.append("  <-- no order of the operations explains this");
    }
  }
}
