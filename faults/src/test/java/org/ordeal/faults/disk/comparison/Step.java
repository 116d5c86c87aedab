package org.ordeal.faults.disk.comparison;

import java.io.IOException;
import java.util.List;
import org.ordeal.faults.disk.libc.CrashCalls;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.PathCalls;

/**
 * One system call of a case, or a few that belong together. Names are relative to the disk's root;
 * a written range is filled with one character.
 */
record Step(Kind kind, String text, Action action) {
  private static final int SYNC_WHOLE_RANGE = 7;

  /** Groups of calls that one cause can set apart from a real file system's. */
  enum Kind {
    /** Makes no change by itself. */
    OPEN,
    /** Opens a file whose writes bypass the page cache. */
    OPEN_DIRECT,
    /** Changes content within or at the end of a file. */
    CONTENT,
    /** Truncates a file to nothing, to fill it anew. */
    REWRITE,
    /** Gives a file another size, or preallocates it. */
    RESIZE,
    /** Makes a range read as zeros. */
    ZERO,
    NAME,
    /** Gives a file or directory another name, by which later steps may change it. */
    MOVE,
    ATTRIBUTE,
    /** Syncs one file or directory. */
    SYNC,
    /** Syncs a range of a memory map. */
    SYNC_MAP,
    /** Has a range written without a sync. */
    WRITE_OUT,
    /** Syncs a new file, which commits the journal. */
    COMMIT
  }

  /** Carries it out. */
  interface Action {
    void in(Workspace workspace) throws IOException;
  }

  /** Carries it out; returns the name of its error, or nothing. */
  String run(Workspace workspace) throws IOException {
    try {
      action.in(workspace);
      return "";
    } catch (ErrnoException e) {
      return Errno.name(e.errno());
    }
  }

  /** Returns whether it was made to a name. */
  boolean concerns(String name) {
    return List.of(text.split(" ")).contains(name);
  }

  @Override
  public String toString() {
    return text;
  }

  @SuppressWarnings("AnnotateFormatMethod") // tests do not have its annotation
  private static Step of(Kind kind, Action action, String text, Object... arguments) {
    return new Step(kind, text.formatted(arguments), action);
  }

  // ---- files that stay open ----

  static Step open(String file) {
    return of(Kind.OPEN, w -> w.open(file, Libc.O_CREAT), "open %s", file);
  }

  static Step openTruncated(String file) {
    return of(
        Kind.REWRITE, w -> w.open(file, Libc.O_CREAT | Workspace.O_TRUNC), "open %s O_TRUNC", file);
  }

  static Step openSynchronous(String file) {
    return of(
        Kind.OPEN, w -> w.open(file, Libc.O_CREAT | Workspace.O_DSYNC), "open %s O_DSYNC", file);
  }

  static Step openDirect(String file) {
    return of(
        Kind.OPEN_DIRECT,
        w -> w.open(file, Libc.O_CREAT | Workspace.O_DIRECT),
        "open %s O_DIRECT",
        file);
  }

  // ---- content ----

  static Step create(String file) {
    return of(Kind.NAME, w -> w.with(file, Libc.O_RDWR | Libc.O_CREAT, fd -> 0), "create %s", file);
  }

  static Step write(String file, char value, long offset, int length) {
    return of(
        Kind.CONTENT,
        w ->
            w.with(
                file, Libc.O_RDWR | Libc.O_CREAT, fd -> Workspace.write(fd, value, offset, length)),
        "write %s %d+%d",
        file,
        offset,
        length);
  }

  /** Truncates a file to nothing, writes it anew and closes it. */
  static Step rewrite(String file, char value, int length) {
    return of(
        Kind.REWRITE,
        w ->
            w.with(
                file,
                Libc.O_RDWR | Libc.O_CREAT | Workspace.O_TRUNC,
                fd -> Workspace.write(fd, value, 0, length)),
        "rewrite %s %d",
        file,
        length);
  }

  static Step writeMapped(String file, char value, long offset, int length) {
    return of(
        Kind.CONTENT,
        w -> w.writeMapped(file, value, offset, length),
        "store %s %d+%d",
        file,
        offset,
        length);
  }

  static Step truncate(String file, long size) {
    return of(
        Kind.RESIZE,
        w -> w.with(file, Libc.O_RDWR, fd -> Libc.ftruncate(fd, size)),
        "truncate %s %d",
        file,
        size);
  }

  static Step allocate(String file, long offset, long length) {
    return fallocate(Kind.RESIZE, "fallocate", file, 0, offset, length);
  }

  static Step allocateKeepingSize(String file, long offset, long length) {
    return fallocate(
        Kind.RESIZE, "fallocate KEEP_SIZE", file, Libc.FALLOC_FL_KEEP_SIZE, offset, length);
  }

  static Step punch(String file, long offset, long length) {
    int mode = Libc.FALLOC_FL_PUNCH_HOLE | Libc.FALLOC_FL_KEEP_SIZE;
    return fallocate(Kind.ZERO, "punch", file, mode, offset, length);
  }

  static Step zero(String file, long offset, long length) {
    return fallocate(Kind.ZERO, "zero", file, Libc.FALLOC_FL_ZERO_RANGE, offset, length);
  }

  private static Step fallocate(
      Kind kind, String verb, String file, int mode, long offset, long length) {
    return of(
        kind,
        w ->
            w.with(
                file, Libc.O_RDWR | Libc.O_CREAT, fd -> Libc.fallocate(fd, mode, offset, length)),
        "%s %s %d+%d",
        verb,
        file,
        offset,
        length);
  }

  // ---- names ----

  static Step link(String file, String name) {
    return of(
        Kind.MOVE,
        w -> Workspace.check(PathCalls.link(w.path(file), w.path(name)), "link"),
        "link %s %s",
        file,
        name);
  }

  static Step symlink(String target, String name) {
    return of(
        Kind.MOVE,
        w -> Workspace.check(PathCalls.symlink(target, w.path(name)), "symlink"),
        "symlink %s %s",
        target,
        name);
  }

  static Step unlink(String file) {
    return of(
        Kind.NAME,
        w -> Workspace.check(PathCalls.unlink(w.path(file)), "unlink"),
        "unlink %s",
        file);
  }

  static Step rename(String from, String to) {
    return rename("rename", from, to, 0);
  }

  static Step exchange(String one, String other) {
    return rename("exchange", one, other, PathCalls.RENAME_EXCHANGE);
  }

  private static Step rename(String verb, String from, String to, int flags) {
    return of(
        Kind.MOVE,
        w -> {
          int result = PathCalls.rename(w.path(from), w.path(to), flags);
          // Either may be said of a directory that is not empty.
          Workspace.check(result == -Errno.EEXIST ? -Errno.ENOTEMPTY : result, verb);
        },
        "%s %s %s",
        verb,
        from,
        to);
  }

  static Step mkdir(String directory) {
    return of(
        Kind.NAME,
        w -> Workspace.check(PathCalls.mkdir(w.path(directory), 0755), "mkdir"),
        "mkdir %s",
        directory);
  }

  static Step rmdir(String directory) {
    return of(
        Kind.NAME,
        w -> Workspace.check(PathCalls.rmdir(w.path(directory)), "rmdir"),
        "rmdir %s",
        directory);
  }

  // ---- attributes ----

  static Step chmod(String file, int mode) {
    return of(
        Kind.ATTRIBUTE,
        w -> Workspace.check(PathCalls.chmod(w.path(file), mode), "chmod"),
        "chmod %s %o",
        file,
        mode);
  }

  static Step setAttribute(String file, String value) {
    return of(Kind.ATTRIBUTE, w -> w.setAttribute(file, value), "setxattr %s %s", file, value);
  }

  static Step removeAttribute(String file) {
    return of(
        Kind.ATTRIBUTE,
        w -> Workspace.check(PathCalls.lremovexattr(w.path(file), "user.k"), "removexattr"),
        "removexattr %s",
        file);
  }

  /** Sets access and modification time, in seconds since 1970. */
  static Step setTime(String file, long seconds) {
    long nanos = seconds * 1_000_000_000L;
    return of(
        Kind.ATTRIBUTE,
        w -> Workspace.check(PathCalls.setTimes(w.path(file), nanos, nanos), "utimens"),
        "utimens %s %d",
        file,
        seconds);
  }

  // ---- syncs ----

  static Step fsync(String file) {
    return of(Kind.SYNC, w -> w.with(file, Libc.O_RDONLY, CrashCalls::fsync), "fsync %s", file);
  }

  static Step fdatasync(String file) {
    return of(Kind.SYNC, w -> w.with(file, Libc.O_RDONLY, Libc::fdatasync), "fdatasync %s", file);
  }

  static Step msync(String file, long offset, int length) {
    return of(
        Kind.SYNC_MAP,
        w -> w.syncMapped(file, offset, length),
        "msync %s %d+%d",
        file,
        offset,
        length);
  }

  static Step syncRange(String file, long offset, long length) {
    return of(
        Kind.WRITE_OUT,
        w ->
            w.with(
                file, Libc.O_RDWR, fd -> Libc.syncFileRange(fd, offset, length, SYNC_WHOLE_RANGE)),
        "sync_file_range %s %d+%d",
        file,
        offset,
        length);
  }

  /** Creates a file and syncs it, which makes every journal commit what it holds. */
  static Step commit(String file) {
    return of(
        Kind.COMMIT,
        w -> w.with(file, Libc.O_RDWR | Libc.O_CREAT, CrashCalls::fsync),
        "create+fsync %s",
        file);
  }
}
