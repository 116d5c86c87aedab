package org.ordeal.reports.html;

import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.loader.ClasspathLoader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.history.format.TextFiles;

/**
 * Fills <a href="https://pebbletemplates.io">Pebble</a> templates of HTML and XML. Thread-safe.
 *
 * <p>A template is a resource below {@code org/ordeal}. Every value is escaped, in texts and in
 * attributes, and a name that the model lacks is an error. Templates have the {@link Filters}.
 */
public final class Templates {

  /** Longer than the longest curve of a chart; nobody could read such a text. */
  private static final int MAX_TEXT = 16_000;

  /**
   * Characters that XML cannot hold, or that would change how their surroundings read: controls,
   * halves of surrogate pairs, line and paragraph separators, directional overrides.
   */
  private static final String MISLEADING =
      "[\\p{Cc}&&[^\\n\\t]]|[\\p{Cs}\\u2028-\\u202e\\u2066-\\u2069\\ufeff\\ufffe\\uffff]";

  private static final Pattern IN_MARKUP = Pattern.compile("[&<>\"']|" + MISLEADING);
  private static final Pattern IN_SCRIPT = Pattern.compile("[&<>]|" + MISLEADING);
  private static final Map<String, String> ENTITIES =
      Map.of("&", "&amp;", "<", "&lt;", ">", "&gt;", "\"", "&quot;", "'", "&#39;");

  private static final PebbleEngine ENGINE = engine();

  private Templates() {}

  private static PebbleEngine engine() {
    ClasspathLoader loader = new ClasspathLoader(Templates.class.getClassLoader());
    loader.setPrefix("org/ordeal");
    return new PebbleEngine.Builder()
        .loader(loader)
        .methodAccessValidator((_, _) -> true) // All templates are our own.
        .strictVariables(true)
        .defaultLocale(Locale.ROOT)
        .addEscapingStrategy(
            "markup", text -> escape(IN_MARKUP, Figures.brief(text, MAX_TEXT), ENTITIES))
        .addEscapingStrategy("markdown", Templates::markdown)
        .defaultEscapingStrategy("markup")
        .extension(new Filters())
        .build();
  }

  /** Returns a text as one line in which nothing is Markdown or HTML. */
  private static String markdown(String text) {
    String line = Figures.brief(text, MAX_TEXT).replaceAll("\\R|" + MISLEADING, " ");
    return line.replaceAll("[\\\\`*\\[\\]<>&|~#$@]|:(?=//)|(?<!\\p{Alnum})_", "\\\\$0");
  }

  private static String escape(Pattern special, String text, Map<String, String> entities) {
    StringBuilder escaped = new StringBuilder(text.length());
    Matcher found = special.matcher(text);
    int from = 0;
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      char c = text.charAt(i);
      // The pattern takes a second for a run's logs, so it does not see harmless ASCII.
      boolean harmless = c == ' ' || (c > '\'' && c <= '~' && c != '<' && c != '>');
      if (!harmless && found.region(i, text.length()).lookingAt()) {
        String entity = entities.get(found.group());
        escaped
            .append(text, from, i)
            .append(entity != null ? entity : "\\u%04x".formatted((int) c));
        from = found.end();
      }
    }
    return escaped.append(text, from, text.length()).toString();
  }

  /**
   * Returns a document, such as a page that extends {@code reports/html/page.html}.
   *
   * @param model what the template shows. The page's script may read its entry {@code data}, which
   *     is plain data.
   */
  public static String fill(String template, Map<String, ?> model) throws IOException {
    return fill(template, model, resource("report.css"), resource("report.js"));
  }

  private static String fill(String template, Map<String, ?> model, String style, String script)
      throws IOException {
    Map<String, Object> all = new HashMap<>(model);
    // Outside strings JSON has none of these characters, so that an escape is always right.
    all.put("data", escape(IN_SCRIPT, Filters.json(all.getOrDefault("data", Map.of())), Map.of()));
    all.put("style", style);
    all.put("script", script);
    StringWriter out = new StringWriter();
    ENGINE.getTemplate(template).evaluate(out, all);
    return out.toString();
  }

  /**
   * Returns the page of a running cluster; it is the same whatever the state of the cluster.
   *
   * @param faults the faults that the page offers; none where people may only watch
   */
  public static String livePage(List<?> faults) throws IOException {
    return fill(
        "reports/html/live.html",
        Map.of("data", Map.of("faults", faults)),
        resource("report.css", "live.css"),
        resource("live-parts.js", "live.js"));
  }

  /** Writes what {@link #fill} returns into a file, which is there whole or not at all. */
  public static Path write(Path file, String template, Map<String, ?> model) throws IOException {
    return TextFiles.write(file, fill(template, model));
  }

  /** Returns the report of a run. It holds uPlot, with its licence. */
  public static String runPage(Map<String, ?> model) throws IOException {
    Properties jar = new Properties();
    jar.load(new StringReader(resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")));
    String uplot = "/META-INF/resources/webjars/uplot/" + jar.getProperty("version");
    String style = resource(uplot + "/dist/uPlot.min.css", "report.css", "run.css");
    String script =
        "/* uPlot: %s*/\n".formatted(resource(uplot + "/LICENSE"))
            + resource(
                uplot + "/dist/uPlot.iife.min.js",
                "report.js",
                "charts.js",
                "timeline.js",
                "inspector.js");
    return fill("reports/run.html", model, style, script);
  }

  /** Joins resources. A browser drops carriage returns before it compares a script's digest. */
  private static String resource(String... names) {
    var texts = Stream.of(names).map(name -> TextFiles.resource(Templates.class, name) + "\n");
    return texts.collect(Collectors.joining()).replace("\r", "");
  }
}
