package org.ordeal.cluster.runtime;

import com.google.common.collect.Maps;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.cluster.wire.RunKeys;
import org.ordeal.model.configuration.Secrets;

/** The last lines of a node's console and, if that is short, of its newest log files. */
public final class LogTail {

  /** File in a node's directory that takes standard output and standard error. */
  public static final String CONSOLE = "console.log";

  private static final int MAX_BYTES = 64 << 10;
  private static final int DEPTH = 4;

  /** Marks the hundreds of lines in which Apache's servers tell how they set up their logs. */
  private static final String LOGBACK_STATUS = " |-INFO in ";

  /** Everything up to the end of the last thread dump, which would displace the log's lines. */
  private static final Pattern THREAD_DUMP =
      Pattern.compile("\\A(?s:.*)\nJNI global refs.*\\s+(Heap\n( .*\n)*)?");

  private LogTail() {}

  /** Returns a limited number of lines, each file's oldest first, and no secret property. */
  public static List<String> of(Path directory, int maxLines) {
    List<String> lines = new ArrayList<>(tail(directory.resolve(CONSOLE), maxLines));
    try (Stream<Path> files = Files.walk(directory.resolve("logs"), DEPTH)) {
      List<Path> newestFirst =
          files
              .filter(file -> file.toString().endsWith(".log"))
              .sorted(
                  Comparator.comparingLong((Path file) -> file.toFile().lastModified()).reversed())
              .toList();
      for (Path file : newestFirst) {
        int room = maxLines - lines.size();
        if (room <= 0) {
          break;
        }
        lines.addAll(tail(file, room));
      }
    } catch (IOException e) {
      // It has not logged anything.
    }
    return lines.stream().map(secrets(directory)::masked).toList();
  }

  /** Returns the plain settings that Apache's proxy has logged at its start; none if it has not. */
  static Properties proxySettings(Path directory) {
    Properties settings = new Properties();
    tail(directory.resolve("logs/rocketmqlogs/proxy.log"), Integer.MAX_VALUE).stream()
        .map(Pattern.compile("\t\"(\\w+)\":\"?([^\"\\[{]*?)\"?,?")::matcher)
        .filter(Matcher::matches)
        .forEach(line -> settings.setProperty(line.group(1), line.group(2)));
    return settings;
  }

  /** Returns the deepest cause of the first exception in some lines. */
  static Optional<String> cause(List<String> lines) {
    String cause = null;
    for (String line : lines) {
      if (line.matches("(Caused by: |Exception in thread .* )?[\\w.$]+(Exception|Error)(: .*)?")) {
        if (cause != null && !line.startsWith("Caused by: ")) {
          break;
        }
        cause = line.replace("Caused by: ", "");
      }
    }
    return Optional.ofNullable(cause);
  }

  /** Returns the secrets in a node's property files: servers log their settings. */
  private static Secrets secrets(Path directory) {
    Properties settings = new Properties();
    settings.setProperty("secretKey", RunKeys.ACCOUNT.secretKey());
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.conf")) {
      for (Path file : files) {
        settings.load(new ByteArrayInputStream(Files.readAllBytes(file)));
      }
    } catch (IOException | IllegalArgumentException e) {
      // It has no file that it could have read either.
    }
    return Secrets.of(Maps.fromProperties(settings));
  }

  private static List<String> tail(Path file, int maxLines) {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      long from = Math.max(0, in.length() - MAX_BYTES);
      byte[] bytes = new byte[(int) (in.length() - from)];
      in.seek(from);
      in.readFully(bytes);
      List<String> lines =
          THREAD_DUMP
              .matcher(new String(bytes, StandardCharsets.UTF_8))
              .replaceFirst("")
              .lines()
              .filter(line -> !line.isBlank() && !line.contains(LOGBACK_STATUS))
              .toList();
      return lines.subList(Math.max(0, lines.size() - maxLines), lines.size());
    } catch (IOException e) {
      return List.of();
    }
  }
}
