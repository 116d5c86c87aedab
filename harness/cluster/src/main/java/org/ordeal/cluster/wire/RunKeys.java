package org.ordeal.cluster.wire;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.UUID;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;
import org.ordeal.workloads.client.ClusterAccess.Credentials;

/**
 * The account and the certificate of the clusters that this process starts. They are random, and
 * open nothing else. Thread-safe.
 *
 * @param certificate self-signed, in PEM; every server and client presents it and trusts only it
 * @param key its private key, in PEM (PKCS #8)
 * @param context has both
 */
public record RunKeys(String certificate, String key, SSLContext context) {

  /** An administrator. ACL 1.0 rejects names of less than seven characters. */
  public static final Credentials ACCOUNT =
      new Credentials("ordeal-run", UUID.randomUUID().toString(), null);

  /** Protects nothing: the key store is in a private directory, and is deleted at once. */
  private static final String PASSWORD = "temporary";

  private static final String KEYTOOL_ARGUMENTS =
      "-genkeypair -alias run -keyalg RSA -keysize 2048 -dname CN=ordeal -keystore keys"
          + " -startdate -1y -validity 3650 -storepass "; // Faults set clocks back.

  private static final Supplier<RunKeys> TLS = Suppliers.memoize(RunKeys::generate);

  /**
   * Returns the certificate. The first call generates it, in about a second.
   *
   * @throws EnvironmentException if the JDK's {@code keytool} fails
   */
  public static RunKeys tls() {
    return TLS.get();
  }

  private static RunKeys generate() {
    try {
      KeyStore store = keyStore();
      KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
      own.init(store, PASSWORD.toCharArray());
      TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
      trusted.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
      return new RunKeys(
          pem("CERTIFICATE", store.getCertificate("run").getEncoded()),
          pem("PRIVATE KEY", store.getKey("run", PASSWORD.toCharArray()).getEncoded()),
          context);
    } catch (IOException | GeneralSecurityException e) {
      throw new EnvironmentException("No certificate could be made: %s.".formatted(e), e);
    }
  }

  /** Runs {@code keytool}, since the JDK has no interface that signs certificates. */
  private static KeyStore keyStore() throws IOException, GeneralSecurityException {
    Path directory = Files.createTempDirectory("ordeal-keys-");
    try {
      ProcessBuilder keytool = new ProcessBuilder((KEYTOOL_ARGUMENTS + PASSWORD).split(" "));
      keytool.command().addFirst(System.getProperty("java.home") + "/bin/keytool");
      Process process = keytool.directory(directory.toFile()).redirectErrorStream(true).start();
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(process.inputReader().readAllAsString().strip());
      }
      return KeyStore.getInstance(directory.resolve("keys").toFile(), PASSWORD.toCharArray());
    } finally {
      FileTree.delete(directory);
    }
  }

  private static String pem(String label, byte[] encoded) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(encoded));
  }
}
