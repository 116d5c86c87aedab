package org.ordeal.faults.disk.control;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Secret that each request to a disk daemon carries: 128 random bits, made when the daemon starts.
 *
 * <p>The daemon runs as root and mounts wherever it is told to, so loopback alone does not protect
 * it: every account of the machine, and every web page open on it, can reach that. The secret is
 * sent as {@code Authorization: Bearer SECRET}. It must not appear in the arguments or the
 * environment of a process; the daemon writes it to its standard output.
 */
public final class ControlSecret {
  /** Name of the header that carries it. */
  public static final String HEADER = "Authorization";

  private static final String SCHEME = "Bearer ";
  private static final int BYTES = 16;

  private final String value;

  private ControlSecret(String value) {
    this.value = value;
  }

  /** Makes a new one. */
  public static ControlSecret create() {
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    return new ControlSecret(SCHEME + HexFormat.of().formatHex(random));
  }

  /** Reads what {@link #headerLine()} gave, or returns null if the line is no such header. */
  public static @Nullable ControlSecret parse(String line) {
    String start = HEADER + ": ";
    return line.startsWith(start + SCHEME)
        ? new ControlSecret(line.substring(start.length()).trim())
        : null;
  }

  public String headerValue() {
    return value;
  }

  /** Returns the whole header, as {@code curl -H @FILE} reads it. */
  public String headerLine() {
    return HEADER + ": " + value;
  }

  /** Returns whether a header has this value; takes as long for a near miss as for any other. */
  public boolean matches(@Nullable String header) {
    return header != null
        && MessageDigest.isEqual(
            header.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
  }

  /** Hides the value, so that it cannot get into a log. */
  @Override
  public String toString() {
    return "ControlSecret[hidden]";
  }
}
