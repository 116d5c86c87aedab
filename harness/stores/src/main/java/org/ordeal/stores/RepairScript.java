package org.ordeal.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.model.run.ShellWords;

/** Writes a repair as new files, and a shell script that installs them and deletes nothing. */
final class RepairScript {
  private static final String HEAD =
      """
      #!/bin/sh
      # Repairs stores of Apache RocketMQ. Stop their brokers first, and run it as the brokers' user.
      # It moves each file that it replaces into the folder "old" beside this script.
      set -eu
      cd "$(dirname "$0")"
      aside() { mkdir -p "$(dirname "old/$2")"; mv "$1" "old/$2"; }
      put() { mkdir -p "$(dirname "$1")"; cp "new/$2" "$1"; }
      same() {
        cmp -s "$1" "seen/$2" || { echo "$1 has changed since the check. Check again." >&2; exit 1; }
      }
      [ ! -e old ] || { echo "This repair was applied already." >&2; exit 1; }
      """;

  private RepairScript() {}

  static Path write(List<StoreOverlay> overlays, Path target) throws IOException {
    StringBuilder guards = new StringBuilder();
    StringBuilder changes = new StringBuilder("mkdir old\n");
    for (int i = 0; i < overlays.size(); i++) {
      StoreOverlay overlay = overlays.get(i);
      // A broker that has run since the check has written its checkpoint.
      Path checkpoint = overlay.original.root().resolve("checkpoint");
      if (overlay.isChanged() && Files.isRegularFile(checkpoint)) {
        Path seen = Files.createDirectories(target.resolve("seen")).resolve(String.valueOf(i));
        Files.copy(checkpoint, seen);
        guards.append(line("same", checkpoint, String.valueOf(i)));
      }
      for (Path path : overlay.removed) {
        changes.append(line("aside", overlay.originalOf(path), i + "/" + overlay.relative(path)));
      }
      for (Path file : overlay.written) {
        String name = i + "/" + overlay.relative(file);
        Path copy = target.resolve("new").resolve(name);
        Files.createDirectories(copy.resolveSibling(""));
        StoreOverlay.copy(file, copy, Files.size(file));
        changes.append(line("put", overlay.originalOf(file), name));
      }
    }
    return Files.writeString(target.resolve("repair.sh"), HEAD + guards + changes + "sync\n");
  }

  private static String line(String command, Path original, String name) {
    return "%s %s %s\n".formatted(command, quoted(original), ShellWords.quoted(name));
  }

  private static String quoted(Path path) {
    return ShellWords.quoted(path.toAbsolutePath().toString());
  }
}
