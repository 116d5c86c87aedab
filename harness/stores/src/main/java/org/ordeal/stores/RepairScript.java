package org.ordeal.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.model.run.ShellWords;

/**
 * Writes a repair as new files, and a shell script that installs them. The script first takes all
 * the space that it needs, without a change to the stores. It then only renames, and each of these
 * steps can be repeated.
 */
final class RepairScript {
  private static final String HEAD =
      """
      #!/bin/sh
      # Repairs stores of Apache RocketMQ. Stop their brokers first, and run it as the brokers' user.
      # It keeps each file that it replaces in the folder "old" beside this script.
      # After a failure, such as a full disk, run it again.
      set -eu
      cd "$(dirname "$0")"
      exists() { [ -e "$1" ] || [ -L "$1" ]; }
      same() {
        cmp -s "$1" "seen/$2" || { echo "$1 has changed since the check. Check again." >&2; exit 1; }
      }
      # These take a part of a store, its name below "new" and "old", and a free name beside it.
      discard() { rm -rf "$3.new"; }
      prepare() {
        if exists "$1"; then
          rm -rf "old/$2"
          mkdir -p "$(dirname "old/$2")"
          cp -pPRl "$1" "old/$2" 2>/dev/null || { rm -rf "old/$2"; cp -pPR "$1" "old/$2"; }
        fi
        if exists "new/$2"; then
          rm -rf "$3.new"
          mkdir -p "$(dirname "$1")"
          cp -R "new/$2" "$3.new"
        fi
      }
      install_part() {
        if exists "$3.new" || ! exists "new/$2"; then
          if exists "$1"; then mv "$1" "$3.old"; fi
          if exists "$3.new"; then mv "$3.new" "$1"; fi
        fi
        rm -rf "$3.old"
      }
      """;

  private static final String TAIL =
      """
      trap 'exit 1' HUP INT TERM
      if [ ! -e prepared ]; then
        trap 'parts discard; echo "No store was changed. Remove the cause, and run this script again." >&2' EXIT
        parts prepare
        sync
        touch prepared
        trap - EXIT
        sync
      fi
      trap 'echo "The repair is half done. Run this script again before a broker starts." >&2' EXIT
      parts install_part
      sync
      mv prepared applied
      trap - EXIT
      """;

  private RepairScript() {}

  static Path write(List<StoreOverlay> overlays, Path target) throws IOException {
    StringBuilder guards =
        new StringBuilder(
            "[ ! -e applied ] || { echo \"This repair was applied already.\" >&2; exit 1; }\n");
    StringBuilder parts = new StringBuilder("parts() {\n  :\n");
    int number = 0;
    for (int i = 0; i < overlays.size(); i++) {
      StoreOverlay overlay = overlays.get(i);
      // A broker that has run since the check has written its checkpoint.
      Path checkpoint = overlay.original.root().resolve("checkpoint");
      if (overlay.isChanged() && Files.isRegularFile(checkpoint)) {
        Path seen = Files.createDirectories(target.resolve("seen")).resolve(String.valueOf(i));
        Files.copy(checkpoint, seen);
        guards.append("same %s %d\n".formatted(quoted(checkpoint), i));
      }
      Set<Path> changed = new TreeSet<>(overlay.removed);
      for (Path file : overlay.written) {
        Path copy = target.resolve("new").resolve(i + "/" + overlay.relative(file));
        Files.createDirectories(copy.resolveSibling(""));
        StoreOverlay.copy(file, copy, Files.size(file));
        changed.add(overlay.newPartWith(file));
      }
      for (Path part : changed) {
        Path original = overlay.originalOf(part);
        parts.append(
            "  \"$1\" %s %s %s\n"
                .formatted(
                    quoted(original),
                    ShellWords.quoted(i + "/" + overlay.relative(part)),
                    quoted(original.resolveSibling(".ordeal-repair-" + number++))));
      }
    }
    // A script that a full disk has cut short must not be found.
    Path draft = Files.writeString(target.resolve("draft"), HEAD + parts + "}\n" + guards + TAIL);
    return Files.move(draft, target.resolve("repair.sh"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String quoted(Path path) {
    return ShellWords.quoted(path.toAbsolutePath().toString());
  }
}
