package org.ordeal.lint.deployment;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.UsageException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/** Parses the YAML of one file, and names the line and the cause of a mistake. */
record YamlDocuments(String name, String text) {

  /** Limit on YAML aliases: each service of a Compose file may refer to the same few anchors. */
  private static final int MAX_ALIASES = 1_000;

  private static final String ODD_BLANK = "[\\p{Z}\\p{Cf}&&[^ ]]";

  /** A look-alike of a blank or a colon, at a place where YAML needs the real one. */
  private static final Pattern LOOK_ALIKE =
      Pattern.compile("^[ -]*(?:[\\w./-]+:? *)?(" + ODD_BLANK + "|\uff1a)");

  private static final Pattern TAB = Pattern.compile("^[ -]*\t");
  private static final Pattern TEMPLATE_LINE = Pattern.compile("(?m)^\\s*\\{[{%]");

  /** A file that has to be rendered first; it is no YAML by intention. */
  static final class TemplateException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TemplateException(String message) {
      super(message);
    }
  }

  /**
   * Returns the documents.
   *
   * @throws UsageException if the text is no YAML, or would be read otherwise than it looks
   * @throws TemplateException if it is a template
   */
  List<YamlValue> read() {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(MAX_ALIASES);
    options.setCodePointLimit(Integer.MAX_VALUE); // The text is in memory already.
    List<YamlValue> documents = new ArrayList<>();
    try {
      new Yaml(new SafeConstructor(options))
          .composeAll(new StringReader(text))
          .forEach(node -> documents.add(new YamlValue(node)));
    } catch (MarkedYAMLException e) {
      throw explained(e);
    } catch (ReaderException e) {
      int line = lineAt(text.indexOf(e.getCodePoint()) + 1);
      throw mistake(line, "it has the control character U+%04X".formatted(e.getCodePoint()));
    } catch (YAMLException e) {
      throw new UsageException(
          "Cannot lint %s: it is no YAML: %s.".formatted(name, e.getMessage()), e);
    }
    documents.forEach(this::checkKeys);
    return documents;
  }

  private RuntimeException explained(MarkedYAMLException failure) {
    int line = lineOf(failure.getProblemMark());
    int begun = lineOf(failure.getContextMark());
    Matcher directive = TEMPLATE_LINE.matcher(text);
    boolean directed = directive.find();
    if (directed || (line(line) + line(begun)).contains("{{")) {
      return new TemplateException(
          "Cannot lint %s:%d: it is a template. Render it first, as with 'helm template'."
              .formatted(name, directed ? lineAt(directive.end()) : line));
    }
    // The parser may notice a wrong character only in the next line.
    for (int suspect : IntStream.of(line, line - 1, begun).toArray()) {
      Optional<String> cause = wrongCharacter(line(suspect));
      if (cause.isPresent()) {
        return mistake(suspect, cause.get());
      }
    }
    String context =
        begun == 0 || begun == line
            ? ""
            : " (%s in line %d)".formatted(failure.getContext(), begun);
    return mistake(line, failure.getProblem() + context);
  }

  /** Refuses keys that YAML accepts, but that hide a field or a whole service. */
  private void checkKeys(YamlValue document) {
    for (YamlValue key : document.keysAtAnyDepth()) {
      if (key.text().matches("(?s)%s.*|.*%<s".formatted(ODD_BLANK))) {
        throw mistake(
            key.line(), wrongCharacter(line(key.line())).orElse("a key has an odd blank in it"));
      }
    }
    Set<String> services = new HashSet<>();
    for (YamlValue service : document.at("services").keys()) {
      if (!services.add(service.text())) {
        throw mistake(service.line(), "the service %s is there twice".formatted(service.text()));
      }
    }
  }

  private static Optional<String> wrongCharacter(String line) {
    if (line.startsWith("```")) {
      return Optional.of("the line is a fence of Markdown. Remove it");
    }
    if (TAB.matcher(line).find()) {
      return Optional.of("the line is indented with a tab. Indent it with spaces");
    }
    return LOOK_ALIKE
        .matcher(line.replaceFirst("^\ufeff", ""))
        .results()
        .map(found -> found.group(1).codePointAt(0))
        .map(odd -> "the line has U+%04X (%s). Type it again in ASCII".formatted(odd, nameOf(odd)))
        .findFirst();
  }

  private static String nameOf(int character) {
    return String.valueOf(Character.getName(character));
  }

  private static int lineOf(@Nullable Mark mark) {
    return mark == null ? 0 : mark.getLine() + 1;
  }

  /** Returns the line of the character before an index. */
  private int lineAt(int end) {
    return (int) text.substring(0, end).lines().count();
  }

  private String line(int number) {
    return number < 1 ? "" : text.lines().skip(number - 1L).findFirst().orElse("");
  }

  private UsageException mistake(int line, String cause) {
    return new UsageException("Cannot lint %s:%d: it is no YAML: %s.".formatted(name, line, cause));
  }
}
