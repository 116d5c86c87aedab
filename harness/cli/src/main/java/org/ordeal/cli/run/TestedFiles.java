package org.ordeal.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.ordeal.lint.deployment.Clusters;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.Release;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.suite.events.Fix;

/** The user's files in {@code ordeal test}; they are only read. */
record TestedFiles(List<PropertyLines> files) {

  static TestedFiles read(List<Path> paths) {
    return new TestedFiles(
        paths.isEmpty()
            ? List.of()
            : Clusters.read(paths, new Release(KnownKeys.load(), "")).stream()
                .flatMap(cluster -> cluster.files().stream())
                .toList());
  }

  /** Returns the lines that a fix removes and adds, file by file. */
  List<String> diff(Fix fix) {
    if (files.isEmpty()) {
      return new TreeMap<>(fix.settings()).entrySet().stream().map(one -> "+" + one).toList();
    }
    List<String> diff = new ArrayList<>();
    for (PropertyLines file : files) {
      List<String> lines = new ArrayList<>();
      new TreeMap<>(fix.settings())
          .forEach(
              (key, value) -> {
                if (reads(file, key) && !file.text(key).equals(value)) {
                  if (file.get(key) != null) {
                    lines.add("-%s=%s".formatted(key, file.text(key)));
                  }
                  lines.add("+%s=%s".formatted(key, value));
                }
              });
      if (!lines.isEmpty()) {
        diff.add("@@ %s @@".formatted(file.name()));
        diff.addAll(lines);
      }
    }
    return diff;
  }

  private static boolean reads(PropertyLines file, String key) {
    return key.equals(Configuration.UNCLEAN_ELECTION)
        ? file.isTrue(key)
        : file.kind() == ServerKind.BROKER && (file.mayLead() || !key.equals(Fix.ROLE));
  }
}
