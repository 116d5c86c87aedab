package org.ordeal.conformance;

import static java.util.stream.Collectors.joining;
import static org.ordeal.conformance.AreaPages.row;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.conformance.CaseFiles.Area;
import org.ordeal.conformance.RequestTemplates.Receiver;
import org.ordeal.conformance.RequestTemplates.Template;
import org.ordeal.model.store.Documents;

/** The page of all requests: the words of {@code protocol.yaml}, with recorded exchanges. */
final class RequestsPage {

  private static final Map<String, Object> PROTOCOL = CaseFiles.document("protocol.yaml");

  /**
   * A step of a case.
   *
   * @param seen the recorded answer; for the step {@code request}, the request of the broker
   */
  record RecordedStep(String id, String release, Step step, Map<String, String> seen) {
    boolean pushed() {
      return step.call().equals("request");
    }

    String code() {
      return seen.getOrDefault("code", "");
    }

    String requestCode() {
      return pushed()
          ? code()
          : CaseFiles.textMap(step.arguments().get("header"))
              .getOrDefault("code", String.valueOf(RequestTemplates.named(step.call()).code()));
    }
  }

  private RequestsPage() {}

  static String of(List<Area> areas) {
    List<RecordedStep> all = steps(areas);
    StringBuilder codes = new StringBuilder();
    CaseFiles.map(PROTOCOL.get("codes")).forEach((code, text) -> codes.append(row(code, text)));
    StringBuilder index = new StringBuilder();
    StringBuilder sections = new StringBuilder();
    for (var entry : CaseFiles.map(PROTOCOL.get("requests")).entrySet()) {
      String code = entry.getKey();
      Map<String, Object> request = CaseFiles.map(entry.getValue());
      var steps = all.stream().filter(each -> each.requestCode().equals(code)).toList();
      RecordedStep example = example(steps, request);
      boolean broker = RequestTemplates.receiver(example.step()) == Receiver.BROKER;
      String to = example.pushed() ? "client" : broker ? "broker" : "NameServer";
      String name = "`%s`".formatted(request.get("name"));
      index.append(row("[%1$s](#request-%1$s)".formatted(code), name, to));
      sections
          .append(
              "\n## Request %s\n\n%s, to a %s. %s\n".formatted(code, name, to, request.get("does")))
          .append(fields(request, "fields", "request"))
          .append(fields(request, "answer", "answer"))
          .append(answers(steps))
          .append(exchange(example));
    }
    return AreaPages.page("requests", codes, index, sections);
  }

  /** Returns the requests of all cases, once for each recorded release. */
  static List<RecordedStep> steps(List<Area> areas) {
    List<RecordedStep> all = new ArrayList<>();
    for (Area area : areas) {
      RecordedAnswers recorded = RecordedAnswers.of(area.name());
      for (ConformanceCase each : area.cases()) {
        var steps = each.steps().stream().filter(step -> !step.call().equals("race")).toList();
        for (var release : recorded.of(each).entrySet()) {
          for (int i = 0; i < steps.size(); i++) {
            var seen = release.getValue().steps().get(answerIndex(steps, i));
            all.add(new RecordedStep(each.id(), release.getKey(), steps.get(i), seen));
          }
        }
      }
    }
    all.removeIf(each -> !each.pushed() && !RequestTemplates.has(each.step().call()));
    return all;
  }

  /** Returns the step that has a request's answer: a later step if the request was only begun. */
  private static int answerIndex(List<Step> steps, int request) {
    var awaits = Map.<String, Object>of("of", steps.get(request).options().label());
    return Math.max(request, steps.stream().map(Step::arguments).toList().indexOf(awaits));
  }

  private static RecordedStep example(List<RecordedStep> steps, Map<String, Object> request) {
    return Collections.max(
        steps,
        Comparator.comparing(
                (RecordedStep each) -> each.release().equals(RecordedAnswers.SPECIFIED))
            .thenComparing(each -> each.id().equals(request.get("example")))
            .thenComparing(each -> each.code().equals("0"))
            .thenComparing(each -> each.step().options().ignore().isEmpty()));
  }

  private static String fields(Map<String, Object> request, String key, String title) {
    if (!(request.get(key) instanceof String names)) {
      return "";
    }
    Map<String, String> meanings = CaseFiles.textMap(PROTOCOL.get("meanings"));
    meanings.putAll(CaseFiles.textMap(request.get("meanings")));
    var table =
        new StringBuilder("\n| field of the " + title + " | type | meaning |\n|---|---|---|\n");
    for (String field : names.split(" ", -1)) {
      String name = field.replace("?", "");
      String[] meaning = String.valueOf(meanings.get(name)).split(" ", 2);
      String type = meaning[0] + (field.endsWith("?") ? ", optional" : "");
      table.append(row(AreaPages.code(name), type, meaning[1]));
    }
    return table.toString();
  }

  /** Returns each answer code with the first case that shows it. */
  private static String answers(List<RecordedStep> steps) {
    Map<Integer, String> first = new TreeMap<>();
    for (RecordedStep each : steps) {
      if (each.release().equals(RecordedAnswers.SPECIFIED)
          && !each.pushed()
          && !each.code().isEmpty()) {
        first.putIfAbsent(
            Integer.valueOf(each.code()), "%s (`%s`)".formatted(each.code(), each.id()));
      }
    }
    return first.isEmpty() ? "" : "\nAnswers: " + String.join(", ", first.values()) + ".\n";
  }

  private static String exchange(RecordedStep example) {
    Map<String, Object> sent = new TreeMap<>();
    if (!example.pushed()) {
      Template template = RequestTemplates.named(example.step().call());
      sent.put("code", example.requestCode());
      RequestWriter.given(template, example.step().arguments())
          .forEach((name, value) -> sent.put("fields." + name, value));
      sent.put(
          "body", Documents.tree(example.step().arguments().getOrDefault("body", template.body())));
    }
    return "\n```text\n# %s, recorded with %s\n%s%s```\n"
        .formatted(example.id(), example.release(), lines(">", sent), lines("<", example.seen()));
  }

  private static String lines(String direction, Map<String, ?> values) {
    return values.entrySet().stream()
        .filter(each -> !each.toString().matches("body=(none|\"\")|position.*"))
        .sorted(Comparator.comparing(each -> each.getKey().startsWith("body")))
        .map(each -> "%s %s = %s\n".formatted(direction, each.getKey(), each.getValue()))
        .collect(joining());
  }
}
