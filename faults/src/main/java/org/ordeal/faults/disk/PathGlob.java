package org.ordeal.faults.disk;

import java.nio.file.FileSystems;
import java.nio.file.PathMatcher;
import java.util.regex.Pattern;

/**
 * Globs on paths within a disk. The syntax is Java's, but a directory {@code **} also stands for no
 * directory at all, as in Git and Bash.
 */
public final class PathGlob {

  /** Not within braces, because Java's groups cannot be nested. */
  private static final Pattern ANY_DIRECTORIES = Pattern.compile("(?<![^/])\\*\\*/(?![^{]*})");

  private PathGlob() {}

  /**
   * Returns a thread-safe matcher of paths that are relative to the root of a disk.
   *
   * @throws java.util.regex.PatternSyntaxException if the glob is malformed
   */
  public static PathMatcher matcher(String glob) {
    return FileSystems.getDefault()
        .getPathMatcher("glob:" + ANY_DIRECTORIES.matcher(glob).replaceAll("{$0,}"));
  }
}
