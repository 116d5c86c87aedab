package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.lint.deployment.Manifest.Embedded;

/** Finds the texts that the command of a container may write to a file before it starts. */
final class WrittenFiles {

  private static final Pattern HERE_DOCUMENT =
      Pattern.compile("(?ms)<<-?\\s*['\"]?(\\w+)['\"]?[^\\n]*\\n(.*?)^\\s*\\1$");

  /** A text that is appended is only a part of a file. */
  private static final Pattern APPENDS = Pattern.compile(">>|\\btee\\s+-a\\b");

  private WrittenFiles() {}

  /**
   * Returns the here-documents of a command, and the variables of several lines that it names.
   *
   * @param map identifies the container, in place of the name of a ConfigMap
   * @param key names the texts in issues
   * @param parts the command and its arguments, each a text or a list
   */
  static List<Embedded> of(
      String map, String key, List<YamlValue> parts, Map<String, YamlValue> variables) {
    List<YamlValue> words =
        parts.stream()
            .flatMap(part -> Stream.concat(Stream.of(part), part.items().stream()))
            .toList();
    List<Embedded> texts = new ArrayList<>();
    for (YamlValue word : words) {
      for (Matcher found = HERE_DOCUMENT.matcher(word.text()); found.find(); ) {
        int start = word.text().lastIndexOf('\n', found.start()) + 1;
        if (APPENDS.matcher(word.text().substring(start, found.start(2))).find()) {
          continue;
        }
        int before = (int) word.text().substring(0, found.start(2)).lines().count();
        texts.add(new Embedded(map, key, found.group(2), word.firstLine() + before));
      }
    }
    variables.forEach(
        (name, value) -> {
          Pattern use = Pattern.compile("\\$[{(]?" + Pattern.quote(name) + "\\b");
          if (value.text().strip().contains("\n")
              && words.stream().map(YamlValue::text).anyMatch(use.asPredicate())) {
            texts.add(new Embedded(map, key, value.text(), value.firstLine()));
          }
        });
    return texts;
  }
}
