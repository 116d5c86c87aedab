package org.ordeal.lint.container;

import com.google.common.io.Files;
import java.io.File;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A file or directory that appears in a container. Immutable.
 *
 * @param source an absolute path on this machine, or what {@link #inMap} returns; empty where it is
 *     something else, whose files are not known
 * @param target its absolute path in the container
 */
public record FileMount(String source, String target) {

  /** Source of a mount that may have any of the files which its pod gets. */
  public static final String ANY = "*";

  public FileMount {
    target = normalize(target);
  }

  /** Returns the source that stands for a whole ConfigMap; its files are at {@code /KEY} below. */
  public static String inMap(String name) {
    return "configMap:" + name;
  }

  /** Returns whether a path is a directory or lies below it. */
  public static boolean isWithin(String path, String directory) {
    return (path + "/").startsWith(directory.replaceAll("/*$", "") + "/");
  }

  /** Returns an absolute path of a container without {@code .}, {@code ..} and extra slashes. */
  public static String normalize(String path) {
    return Files.simplifyPath("/" + path);
  }

  /** Returns the container's paths of the files on disk that it brings, and that have an ending. */
  Stream<String> filesEndingWith(String ending) {
    return IntStream.rangeClosed(0, ending.length())
        .filter(at -> at == ending.length() || ending.charAt(at) == '/')
        .filter(at -> source.startsWith("/") && target.endsWith(ending.substring(0, at)))
        .filter(at -> new File(source + ending.substring(at)).isFile())
        .mapToObj(at -> target + ending.substring(at));
  }

  /** Finds the source of a path in the container; it is empty where the files are not known. */
  public Optional<String> sourceOf(String path) {
    if (!isWithin(path, target)) {
      return Optional.empty();
    }
    return Optional.of(
        source.isEmpty() || source.equals(ANY) ? source : source + path.substring(target.length()));
  }
}
