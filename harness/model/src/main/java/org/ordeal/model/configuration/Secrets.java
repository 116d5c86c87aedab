package org.ordeal.model.configuration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The properties that servers get and nobody else may see. Their names decide which they are.
 * Immutable.
 */
public final class Secrets {

  /** Stands for the value of a secret property in documents and output. */
  public static final String HIDDEN = "***";

  /** Parts of the names of keys that hold passwords, in Apache's broker and in forks. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)passw|passphrase|pwd|secret|credential"
              + "|(access|api|app|auth|private|signing|encryption|license)[-_.]?key"
              + "|token$|^authorization$|header$|initAuthenticationUser");

  /** Values that any log has for other reasons: these are hidden only behind their name. */
  private static final Pattern COMMON = Pattern.compile(".{0,3}|true|false");

  private static final int CHUNK_BYTES = 1 << 20;

  private final Map<String, String> properties;

  private Secrets(Map<String, String> properties) {
    this.properties = properties;
  }

  /** Returns the secrets among properties. */
  public static Secrets of(Map<String, String> properties) {
    Map<String, String> secret = new TreeMap<>(properties);
    secret.entrySet().removeIf(entry -> !isSecret(entry.getKey()) || entry.getValue().isEmpty());
    return new Secrets(secret);
  }

  public boolean isEmpty() {
    return properties.isEmpty();
  }

  /** Returns whether a property of this name may hold a secret. */
  public static boolean isSecret(String name) {
    return NAME.matcher(name).find();
  }

  /** Returns properties in order of their names, with {@link #HIDDEN} for each secret. */
  public static Map<String, String> hidden(Map<String, String> properties) {
    Map<String, String> shown = new TreeMap<>(properties);
    of(properties).properties.keySet().forEach(name -> shown.put(name, HIDDEN));
    return shown;
  }

  /**
   * Returns a command line with {@link #HIDDEN} for the value of each secret {@code NAME=VALUE}.
   */
  public static List<String> hidden(List<String> command) {
    List<String> shown = new ArrayList<>(command.stream().map(Secrets::hiddenWord).toList());
    for (int i = 1; i < command.size(); i++) {
      // A shell command can hold a password in any form.
      shown.set(
          i,
          command.get(i - 1).equals("--check")
              ? HIDDEN
              : shown.get(i).replaceFirst("(?s)^--check=.*", "--check=" + HIDDEN));
    }
    // After --, a program of the user may have secret options, and passwords in URLs.
    for (int i = command.indexOf("--") + 1; i > 0 && i < command.size(); i++) {
      boolean secret = command.get(i - 1).matches("-[\\w.-]+") && isSecret(command.get(i - 1));
      shown.set(
          i, secret ? HIDDEN : shown.get(i).replaceAll("://[^/@\\s]+@", "://" + HIDDEN + "@"));
    }
    return shown;
  }

  private static String hiddenWord(String word) {
    int start = 0;
    for (int end = word.indexOf('='); end >= 0; end = word.indexOf('=', start)) {
      if (isSecret(word.substring(start, end))) {
        return word.substring(0, end + 1) + HIDDEN;
      }
      start = end + 1;
    }
    return word;
  }

  /** Returns a text, such as a line of a log, with an asterisk for each character of a secret. */
  public String masked(String text) {
    String masked = text;
    for (Map.Entry<String, String> secret : properties.entrySet()) {
      String assignment = secret.getKey() + "=";
      if (masked.contains(assignment)) {
        // To the end of the line, since a property file has the value with escapes.
        masked =
            Pattern.compile("(?<=%s)[^\\r\\n\\x00]+".formatted(Pattern.quote(assignment)))
                .matcher(masked)
                .replaceAll(value -> "*".repeat(value.group().length()));
      }
      for (String value : spellings(secret.getValue())) {
        masked = masked.replace(value, "*".repeat(value.length()));
      }
    }
    return masked;
  }

  /** Returns a value as text, and as its bytes are when {@link #erase} reads them. */
  private static List<String> spellings(String value) {
    return COMMON.matcher(value).matches()
        ? List.of()
        : List.of(value, new String(value.getBytes(UTF_8), ISO_8859_1));
  }

  /**
   * Overwrites the secrets in all files at or below a path: property files, logs, and what servers
   * have stored. Rotated logs are unpacked for this. No server may use these files any more.
   *
   * @throws IOException naming each file that may still have one
   */
  public void erase(Path path) throws IOException {
    if (properties.isEmpty() || !Files.exists(path)) {
      return;
    }
    List<String> failures = new ArrayList<>();
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList()) {
        try {
          if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            eraseIn(file.toString().endsWith(".log.gz") ? unpack(file) : file);
          }
        } catch (IOException refused) {
          failures.add(refused.getMessage());
        }
      }
    } catch (UncheckedIOException unlisted) {
      failures.add(unlisted.getMessage());
    }
    if (!failures.isEmpty()) {
      throw new IOException("secret properties may be left in " + String.join(", ", failures));
    }
  }

  /** Replaces a rotated log by its text, and returns the new file. */
  private static Path unpack(Path packed) throws IOException {
    Path plain = Path.of(packed.toString().replaceFirst("log\\.gz$", "unpacked.log"));
    try (InputStream text = Files.newInputStream(packed);
        OutputStream out = Files.newOutputStream(plain)) {
      new GZIPInputStream(text).transferTo(out);
    } catch (EOFException cut) {
      // The server was killed while it packed the log. The text up to there is kept.
    }
    Files.delete(packed);
    return plain;
  }

  private void eraseIn(Path file) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      // Chunks overlap by half, so that one of them has the whole of each secret.
      for (long at = 0; at < bytes.length(); at += CHUNK_BYTES / 2) {
        byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, bytes.length() - at)];
        bytes.seek(at);
        bytes.readFully(chunk);
        String text = new String(chunk, ISO_8859_1);
        String masked = masked(text);
        if (!masked.equals(text)) {
          bytes.seek(at);
          bytes.write(masked.getBytes(ISO_8859_1));
        }
      }
    }
  }
}
