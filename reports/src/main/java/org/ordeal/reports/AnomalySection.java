package org.ordeal.reports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.Results;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.ScrollingTables;

/** Each anomaly with the operations that show it. */
record AnomalySection(Results results) {
  /** Details that are more than a line: they have a picture or a list of their own. */
  private static final Set<String> SHOWN_OTHERWISE = Set.of("bars", "picture", "configurations");

  private static final int MOST_PER_CHECK = 60;
  private static final int MOST_OPERATIONS = 60;
  private static final int MOST_TEXT = 600;
  private static final ObjectMapper JSON = new ObjectMapper();

  void write(Html html) throws IOException {
    html.section("anomalies", "Anomalies");
    boolean any = false;
    for (CheckResult check : new TreeMap<>(results.checks()).values()) {
      List<Anomaly> anomalies = check.anomalies();
      if (anomalies.isEmpty()) {
        continue;
      }
      html.element("h3", check.check());
      int shown = Math.min(MOST_PER_CHECK, anomalies.size());
      for (int i = 0; i < shown; i++) {
        write(html, anomalies.get(i), i == 0);
        any = true;
      }
      if (anomalies.size() > shown) {
        html.lead(Figures.count(anomalies.size() - shown) + " more are in results.json.");
      }
      if (!check.counts().isEmpty()) {
        html.lead("Counted in all: " + Figures.counts(check.counts(), name -> name) + ".");
      }
    }
    if (!any) {
      html.lead("None were found.");
    }
    html.close("section");
  }

  private static void write(Html html, Anomaly anomaly, boolean first) throws IOException {
    if (first) {
      html.markup("<details class=\"card\" open>");
    } else {
      html.open("details", "class", "card");
    }
    html.open("summary").element("b", anomaly.kind().id(), "class", "anomaly");
    if (anomaly.key() != null) {
      html.element("span", anomaly.key(), "class", "mono");
    }
    html.element("span", Figures.brief(anomaly.summary(), MOST_TEXT)).close("summary");
    CounterexamplePicture.write(html, anomaly);
    operations(html, anomaly.operations());
    configurations(html, anomaly.details().get("configurations"));
    details(html, anomaly.details());
    html.close("details");
  }

  private static void operations(Html html, List<Operation> operations) throws IOException {
    if (operations.isEmpty()) {
      return;
    }
    ScrollingTables.open(
        html,
        "Operations that show it",
        "#Index",
        "#Time",
        "Process",
        "Type",
        "Operation",
        "Key",
        "Value",
        "Node",
        "Error");
    for (Operation one : operations.subList(0, Math.min(MOST_OPERATIONS, operations.size()))) {
      html.open("tr");
      html.numberCell(String.valueOf(one.index()));
      html.numberCell(Figures.at(one.time()));
      html.element("td", one.byNemesis() ? "nemesis" : String.valueOf(one.process()));
      String type = one.type().name().toLowerCase(Locale.ROOT);
      html.open("td").element("span", type, "class", "type " + type).close("td");
      html.element("td", one.f());
      html.element("td", orDash(one.key()), "class", "mono");
      html.element("td", value(one.value()), "class", "mono");
      html.element("td", orDash(one.node()), "class", "mono");
      html.element("td", Figures.brief(orDash(one.error()), MOST_TEXT)).close("tr");
    }
    ScrollingTables.close(html);
    if (operations.size() > MOST_OPERATIONS) {
      html.lead(
          "and " + (operations.size() - MOST_OPERATIONS) + " more operations in results.json");
    }
  }

  /**
   * Writes the possible states of a counterexample's object just before the operation that nothing
   * explains.
   */
  private static void configurations(Html html, @Nullable Object configurations)
      throws IOException {
    if (!(configurations instanceof List<?> list) || list.isEmpty()) {
      return;
    }
    html.lead("Just before, one of these was the case:").open("ul");
    for (Object one : list) {
      if (one instanceof Map<?, ?> configuration) {
        String took =
            configuration.get("tookEffect") instanceof List<?> indexes && !indexes.isEmpty()
                ? "; of the open operations these had taken effect: " + indexes
                : "";
        html.element(
            "li", Figures.brief(String.valueOf(configuration.get("state")), MOST_TEXT) + took);
      }
    }
    html.close("ul");
  }

  private static void details(Html html, Map<String, Object> details) throws IOException {
    boolean open = false;
    for (Map.Entry<String, Object> one : new TreeMap<>(details).entrySet()) {
      if (SHOWN_OTHERWISE.contains(one.getKey())) {
        continue;
      }
      if (!open) {
        html.open("dl", "class", "facts");
        open = true;
      }
      html.fact(one.getKey(), value(one.getValue()));
    }
    if (open) {
      html.close("dl");
    }
  }

  private static String orDash(@Nullable String text) {
    return text == null || text.isEmpty() ? "\u2013" : text;
  }

  private static String value(@Nullable Object value) {
    if (value instanceof String text) {
      return Figures.brief(text, MOST_TEXT);
    }
    try {
      return Figures.brief(JSON.writeValueAsString(value), MOST_TEXT);
    } catch (JsonProcessingException e) {
      return Figures.brief(String.valueOf(value), MOST_TEXT);
    }
  }
}
