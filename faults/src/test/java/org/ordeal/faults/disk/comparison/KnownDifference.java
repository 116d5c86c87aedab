package org.ordeal.faults.disk.comparison;

import static org.ordeal.faults.disk.comparison.Difference.Direction.*;

import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.faults.disk.comparison.Difference.Direction;
import org.ordeal.faults.disk.comparison.Step.Kind;

/**
 * Differences between the fault disk and a real file system that remain, each with its reason. All
 * others fail the comparison.
 */
enum KnownDifference {
  HOLES(
      "hole punched or range zeroed, no sync",
      KEEPS_MORE,
      "old content",
      "zeros",
      "Whole pages are zeroed in the backing directory at once, as if the journal were committed right then.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return run.has(difference.name(), Kind.ZERO)
          && difference.errs() != KEEPS_LESS
          && difference.fault().contains("0*");
    }
  },
  UNALIGNED_HOLES(
      "hole punched that ends within a page, another file synced",
      KEEPS_LESS,
      "zeros to the byte",
      "zeros in whole pages",
      "The rest of the hole is written like other data.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return run.has(difference.name(), Kind.ZERO)
          && difference.errs() != KEEPS_MORE
          && difference.fault().contains("0*");
    }

    @Override
    boolean isOn(RealFileSystem kind) {
      return kind == RealFileSystem.EXT4;
    }
  },
  EARLY_COMMIT(
      "file rewritten from nothing, or (ext4) renamed over another, no sync, another file synced at once",
      KEEPS_MORE,
      "new content; now and then zeros of its length (ext4), or nothing (XFS)",
      "new content",
      "The kernel begins to write the file, and the commit is there first. It was not seen where the next sync was one of a file with much data.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return (run.has(difference.name(), Kind.REWRITE)
              && difference.isOfContent()
              && TreeState.content(difference.real()).isEmpty())
          || (run.has(difference.name(), Kind.REWRITE, Kind.MOVE) && difference.lacksWholeBlocks());
    }
  },
  WRITTEN_AGAIN(
      "the same, but the file is written to again before the other is synced",
      KEEPS_LESS,
      "in blocks that it had already now and then what was written last",
      "what was there at the close or the renaming",
      "The kernel has not written the block yet when it is changed again.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return run.has(difference.name(), Kind.REWRITE, Kind.MOVE)
          && run.has(difference.name(), Kind.CONTENT)
          && !run.isSynced(difference.name())
          && difference.errs() == KEEPS_LESS
          && difference.isWithinOneSize();
    }
  },
  RESIZED(
      "written, then truncated or preallocated, another file synced",
      KEEPS_LESS,
      "what was written",
      "old content",
      "The kernel writes some pages before it changes a size; no program can rely on it.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return run.has(difference.name(), Kind.RESIZE)
          && !run.isSynced(difference.name())
          && difference.errs() == KEEPS_LESS;
    }
  },
  NEIGHBOURS(
      "`msync` of one page of a memory map",
      KEEPS_LESS,
      "its neighbours are written too (Linux 6.16 and later)",
      "that page",
      "POSIX guarantees the page alone.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return run.has(difference.name(), Kind.SYNC_MAP) && difference.errs() == KEEPS_LESS;
    }
  },
  WRITTEN_OUT(
      "`O_DIRECT` or `sync_file_range`, no sync",
      KEEPS_LESS,
      "written",
      "lost",
      "A loop device has no volatile cache. Other disks have one, and lose what was not synced.") {
    @Override
    boolean explains(CrashCase run, Difference difference) {
      return run.has(difference.name(), Kind.OPEN_DIRECT, Kind.WRITE_OUT)
          && difference.errs() == KEEPS_LESS;
    }
  };

  private final String change;
  private final Direction errs;
  private final String real;
  private final String fault;
  private final String reason;

  KnownDifference(String change, Direction errs, String real, String fault, String reason) {
    this.change = change;
    this.errs = errs;
    this.real = real;
    this.fault = fault;
    this.reason = reason;
  }

  /** Returns whether it is the reason for a difference that a case has shown. */
  abstract boolean explains(CrashCase run, Difference difference);

  /** Returns whether a file system differs in this way. */
  boolean isOn(RealFileSystem kind) {
    return true;
  }

  /** Returns the reason for a difference, if it is known. */
  static Optional<KnownDifference> of(RealFileSystem kind, CrashCase run, Difference difference) {
    return Stream.of(values())
        .filter(known -> known.isOn(kind) && known.explains(run, difference))
        .findFirst();
  }

  /** Returns all of them as a table in Markdown. */
  static String table() {
    StringBuilder table =
        new StringBuilder(
            """
            | change, then a power loss | on | the real disk shows | the fault disk shows | errs | reason |
            |---|---|---|---|---|---|
            """);
    for (KnownDifference known : values()) {
      table.append(
          "| %s | %s | %s | %s | %s | %s |%n"
              .formatted(
                  known.change,
                  String.join(
                      ", ",
                      Stream.of(RealFileSystem.values())
                          .filter(known::isOn)
                          .map(RealFileSystem::type)
                          .toList()),
                  known.real,
                  known.fault,
                  known.errs.label(),
                  known.reason));
    }
    return table.toString();
  }
}
