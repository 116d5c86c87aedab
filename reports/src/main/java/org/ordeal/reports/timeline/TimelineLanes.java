package org.ordeal.reports.timeline;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.Html;

/** The rows of a timeline that show what lasted: faults, roles, outages. */
public record TimelineLanes(TimelineRows rows, Results results, HistorySummary history) {
  private static final int MOST_LANES = 16;

  public static String queueName(String key) {
    return key.equals("*") ? "whole cluster" : key;
  }

  /** The cluster as a whole first, then the queues that were out longest. */
  public static List<Unavailability> worstFirst(List<Unavailability> all, int most) {
    List<Unavailability> sorted = new ArrayList<>(all);
    sorted.sort(
        Comparator.comparing((Unavailability one) -> !one.key().equals("*"))
            .thenComparing(Comparator.comparingDouble(Unavailability::totalMillis).reversed())
            .thenComparing(Unavailability::key));
    return sorted.subList(0, Math.min(most, sorted.size()));
  }

  /** Writes cause and effect: the faults and the lost messages. */
  void writeFaults(Html html) throws IOException {
    faultRows(html);
    lostRow(html);
  }

  /** Writes the state of the cluster: roles and outages. */
  void writeStates(Html html) throws IOException {
    roleRows(html);
    outageRows(html);
  }

  /** Marks the lost messages at the times when they were acknowledged. */
  private void lostRow(Html html) throws IOException {
    List<Operation> acknowledged =
        results.checks().values().stream()
            .flatMap(check -> check.anomalies().stream())
            .filter(anomaly -> anomaly.kind() == AnomalyKind.LOST)
            .flatMap(
                anomaly ->
                    anomaly.operations().stream()
                        .filter(one -> !one.byNemesis() && one.type() == OperationType.OK)
                        .limit(1))
            .toList();
    if (acknowledged.isEmpty()) {
      return;
    }
    long lost = results.messages().lost();
    List<Failure.Span> spans =
        results.failures().stream()
            .filter(failure -> failure.anomalies().containsKey(AnomalyKind.LOST))
            .flatMap(failure -> Stream.ofNullable(failure.acknowledged()))
            .toList();
    rows.open(
        html,
        "Lost messages",
        spans.isEmpty() && lost > acknowledged.size()
            ? "%s of %s, when they were acknowledged"
                .formatted(Figures.count(acknowledged.size()), Figures.count(lost))
            : "when they were acknowledged",
        "thin",
        "26",
        "When messages were acknowledged that were lost later");
    for (Failure.Span span : spans) {
      double width = rows.share(span.toNanos()) - rows.share(span.fromNanos());
      lostMark(
          html,
          Figures.at(span.fromNanos()) + " to " + Figures.at(span.toNanos()),
          span.fromNanos(),
          Figures.percent(width));
    }
    for (Operation one : acknowledged) {
      lostMark(html, Figures.at(one.time()), one.time(), "3");
    }
    TimelineRows.close(html);
  }

  private void lostMark(Html html, String when, long nanos, String width) throws IOException {
    html.open("g").element("title", when + ": acknowledged, lost later");
    String x = Figures.percent(rows.share(nanos));
    html.empty("rect", "class", "outage", "x", x, "y", "3", "height", "20", "width", width);
    html.close("g");
  }

  private void faultRows(Html html) throws IOException {
    Map<String, List<FaultRecord>> byName = new LinkedHashMap<>();
    for (FaultRecord fault : results.faults()) {
      byName.computeIfAbsent(fault.fault(), _ -> new ArrayList<>()).add(fault);
    }
    heading(html, "Faults", "", byName.isEmpty());
    int lanes = 0;
    for (Map.Entry<String, List<FaultRecord>> lane : byName.entrySet()) {
      if (++lanes > MOST_LANES) {
        break;
      }
      rows.open(
          html,
          lane.getKey(),
          "",
          "thin",
          "26",
          "When the fault " + lane.getKey() + " was in force");
      for (FaultRecord fault : lane.getValue()) {
        String label = String.join(", ", fault.nodes());
        String title =
            fault.fault()
                + " "
                + fault.target()
                + " on "
                + label
                + ", "
                + Figures.at(fault.startNanos())
                + " to "
                + (fault.endNanos() == null
                    ? "the end: never healed"
                    : Figures.at(rows.end(fault)));
        span(
            html,
            fault.took() ? "fault" : "fault unproven",
            fault.startNanos(),
            rows.end(fault),
            label,
            title);
      }
      TimelineRows.close(html);
    }
  }

  private static void heading(Html html, String text, String legend, boolean empty)
      throws IOException {
    if (!empty) {
      html.open("div", "class", "row-heading").text(text);
      html.open("span").markup(legend).close("span").close("div");
    }
  }

  private void span(Html html, String kind, long from, long to, String label, String title)
      throws IOException {
    double start = rows.share(from);
    double width = rows.width(from, to);
    html.open("g").element("title", title);
    bar(html, "span " + kind, from, to, "20", "3");
    // A text of n letters needs about n per cent of a wide page; narrow pages hide it by style.
    if (!label.isEmpty() && width * 100 > label.length() * 0.9 + 1) {
      html.element(
          "text",
          label,
          "class",
          "span-text " + kind,
          "x",
          Figures.percent(start + width / 2),
          "y",
          "17");
    }
    html.close("g");
  }

  private void bar(Html html, String style, long from, long to, String height, String radius)
      throws IOException {
    String x = Figures.percent(rows.share(from));
    String width = Figures.percent(rows.width(from, to));
    html.empty(
        "rect", "class", style, "x", x, "y", "3", "height", height, "width", width, "rx", radius);
  }

  private void roleRows(Html html) throws IOException {
    Map<String, List<HistorySummary.RoleSpan>> byNode = new TreeMap<>();
    for (HistorySummary.RoleSpan span : history.roles()) {
      byNode.computeIfAbsent(span.node(), _ -> new ArrayList<>()).add(span);
    }
    heading(
        html,
        "Who led when",
        "<i class=\"key leader\"></i>leader <i class=\"key follower\"></i>follower"
            + " <i class=\"key down\"></i>down",
        byNode.isEmpty());
    int lanes = 0;
    for (Map.Entry<String, List<HistorySummary.RoleSpan>> lane : byNode.entrySet()) {
      if (++lanes > MOST_LANES) {
        break;
      }
      rows.open(html, lane.getKey(), "", "thin", "26", "Roles of " + lane.getKey() + " over time");
      for (HistorySummary.RoleSpan span : lane.getValue()) {
        String role = span.role().label();
        String label = role + (span.term().isEmpty() ? "" : " \u00b7 term " + span.term());
        span(
            html,
            role,
            span.from(),
            span.to(),
            span.role() == BrokerRole.FOLLOWER ? "" : label,
            span.node()
                + ": "
                + label
                + ", "
                + Figures.at(span.from())
                + " to "
                + Figures.at(span.to()));
      }
      TimelineRows.close(html);
    }
  }

  private void outageRows(Html html) throws IOException {
    List<Unavailability> shown = worstFirst(results.unavailability(), MOST_LANES);
    heading(html, "Outages per queue", "", shown.isEmpty());
    for (Unavailability one : shown) {
      String name = queueName(one.key());
      rows.open(
          html,
          name,
          "",
          "thin slim",
          "18",
          name + " could not be written for " + Figures.duration(one.totalMillis() * 1e6));
      html.empty(
          "rect", "class", "up", "x", "0", "y", "7", "width", "100%", "height", "4", "rx", "2");
      List<Unavailability.Window> windows = one.windows();
      for (Unavailability.Window window : windows.subList(0, Math.min(500, windows.size()))) {

        html.open("g")
            .element(
                "title",
                name
                    + ": no write for "
                    + Figures.duration(window.toNanos() - window.fromNanos())
                    + " from "
                    + Figures.at(window.fromNanos()));
        bar(html, "outage", window.fromNanos(), window.toNanos(), "12", "2");
        html.close("g");
      }
      TimelineRows.close(html);
    }
    if (results.unavailability().size() > shown.size()) {
      html.element(
          "div",
          "and " + (results.unavailability().size() - shown.size()) + " more queues, see Outages",
          "class",
          "row-note");
    }
  }
}
