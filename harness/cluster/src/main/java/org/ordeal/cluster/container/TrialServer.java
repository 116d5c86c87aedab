package org.ordeal.cluster.container;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** The program in the container of an {@link EngineTrial}: sends one file to one client. */
public final class TrialServer {
  static final int PORT = 8475;
  static final String READY = "listening";

  /** Ends the container even if the harness was killed. */
  private static final int LIFETIME_MILLIS = 120_000;

  private TrialServer() {}

  /**
   * Takes the file. Listens on all addresses of its container, which publishes no port. Sends
   * nothing if the file cannot be read.
   */
  public static void main(String[] args) throws IOException {
    try (ServerSocket server = new ServerSocket(PORT)) {
      server.setSoTimeout(LIFETIME_MILLIS);
      System.out.println(READY);
      try (Socket client = server.accept()) {
        try {
          Files.copy(Path.of(args[0]), client.getOutputStream());
        } catch (IOException unreadable) {
          System.out.println(unreadable);
        }
      }
    }
  }
}
