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
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The properties that servers get and nobody else may see. A property is secret if its name says
 * so, or if its value has a password inside, as a URL or a JSON object can. Immutable.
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

  /** A URL's password, or its token if it has no user, and the token of an HTTP header. */
  private static final Pattern BARE =
      Pattern.compile("://(?:[^/@:\\s]*+:)?([^/\\s\"]+)@|\\bBearer ([\\w.~+/=-]{8,})");

  /** A field in JSON, or an assignment as in a query or a JAAS entry. */
  private static final Pattern FIELD =
      Pattern.compile(
          "(?<![\\w.-])([\\w.-]++)(?:[\"']\\s*:|\\s*=)\\s*"
              + "(?:\"([^\"]++)\"|'([^']++)'|([^\\s\"'&;,{}\\[]++))");

  private static final int CHUNK_BYTES = 1 << 20;

  private final Map<String, String> properties;

  private Secrets(Map<String, String> properties) {
    this.properties = properties;
  }

  /** Returns the secrets among properties. */
  public static Secrets of(Map<String, String> properties) {
    Map<String, String> secret = new TreeMap<>(properties);
    secret
        .entrySet()
        .removeIf(
            entry -> !isSecret(entry.getKey(), entry.getValue()) || entry.getValue().isEmpty());
    return new Secrets(secret);
  }

  public boolean isEmpty() {
    return properties.isEmpty();
  }

  /** Returns whether a property of this name may hold a secret. */
  public static boolean isSecret(String name) {
    return NAME.matcher(name).find();
  }

  /** Returns whether a property may hold a secret, by its name or by its value. */
  public static boolean isSecret(String name, String value) {
    return isSecret(name) || !passwordsIn(value).isEmpty();
  }

  /** The characters of a text from one index up to another. */
  private record SecretSpan(int from, int to) {}

  /** Finds the passwords inside a value. A server may log or store each of them on its own. */
  private static List<SecretSpan> passwordsIn(String value) {
    List<SecretSpan> passwords = new ArrayList<>();
    BARE.matcher(value).results().forEach(found -> passwords.add(lastGroup(found)));
    Matcher field = FIELD.matcher(value);
    // From the end of the name, since a field's value may have fields too.
    for (int from = 0; field.find(from); from = field.end(1)) {
      // Beside its secret key, an access key is a user's name, and often "rocketmq".
      if (isSecret(field.group(1)) && !field.group(1).equalsIgnoreCase("accessKey")) {
        passwords.add(lastGroup(field));
      }
    }
    return passwords;
  }

  private static SecretSpan lastGroup(MatchResult match) {
    int group = match.groupCount();
    while (match.group(group) == null) {
      group--;
    }
    return new SecretSpan(match.start(group), match.end(group));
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
    BitSet secret = new BitSet();
    passwordsIn(word).forEach(span -> secret.set(span.from, span.to));
    StringBuilder shown = new StringBuilder();
    int plain = 0;
    for (int at = secret.nextSetBit(0); at >= 0; at = secret.nextSetBit(plain)) {
      shown.append(word, plain, at).append(HIDDEN);
      plain = secret.nextClearBit(at);
    }
    return shown.append(word, plain, word.length()).toString();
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

  /**
   * Returns a value and the passwords inside it, as text and as their bytes are when {@link #erase}
   * reads them.
   */
  private static List<String> spellings(String value) {
    var inside = passwordsIn(value).stream().map(span -> value.substring(span.from, span.to));
    return Stream.concat(Stream.of(value), inside)
        .filter(secret -> !COMMON.matcher(secret).matches())
        .flatMap(secret -> Stream.of(secret, new String(secret.getBytes(UTF_8), ISO_8859_1)))
        .distinct()
        .toList();
  }

  /** Returns whether bytes have a secret that {@link #erase} would overwrite. */
  public boolean occursIn(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    return !masked(text).equals(text);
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
