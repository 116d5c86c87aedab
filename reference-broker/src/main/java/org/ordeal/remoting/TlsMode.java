package org.ordeal.remoting;

import java.io.IOException;
import java.util.Locale;

/** Use of TLS by a server: the system property {@code tls.server.mode}, as with Apache's. */
enum TlsMode {
  /** Plain connections only. */
  DISABLED,
  /** Both, on the same port. */
  PERMISSIVE,
  /** TLS only. */
  ENFORCING;

  private static final String PROPERTY = "tls.server.mode";

  /**
   * Returns the mode that this JVM was started with; permissive without one.
   *
   * @throws IOException with a message, where the property names none
   */
  static TlsMode configured() throws IOException {
    String name = System.getProperty(PROPERTY, PERMISSIVE.name());
    try {
      return valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "%s is disabled, permissive or enforcing, not '%s'.".formatted(PROPERTY, name), e);
    }
  }
}
