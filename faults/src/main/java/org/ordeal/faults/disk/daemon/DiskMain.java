package org.ordeal.faults.disk.daemon;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.FuseSupport.Mechanism;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.server.DiskServer;

/**
 * The disk daemon's entry point: {@code DiskMain [--port N] [--fusermount]}.
 *
 * <p>It prints where it listens and, on the next line, the header that each request must carry
 * ({@link org.ordeal.faults.disk.control.ControlSecret}); so its output is for whoever may command
 * it. It serves until it is told to stop or its standard input ends, as it does with its parent;
 * then it unmounts everything. It leaves the terminal's session, so that Ctrl-C reaches the harness
 * alone, which still needs the disks to clean up.
 */
public final class DiskMain {
  static final String READY = "ordeal-disk listening at ";

  private DiskMain() {}

  /** Serves. Exit codes: 0 in order, 64 usage, 70 internal error, 75 the machine can not mount. */
  public static void main(String[] args) throws InterruptedException {
    int port = 0;
    boolean byHelper = false;
    try {
      for (int i = 0; i < args.length; i++) {
        switch (args[i]) {
          case "--port" -> port = Integer.parseInt(args[++i]);
          case "--fusermount" -> byHelper = true;
          default -> throw new IllegalArgumentException(args[i]);
        }
      }
    } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      System.err.println(
          "Usage: DiskMain [--port N] [--fusermount]; not understood: " + e.getMessage());
      System.exit(64);
    }
    FuseSupport support = FuseSupport.probe();
    if (!support.available()) {
      System.err.println(support.reason());
      System.exit(75);
    }
    Libc.setsid();
    Libc.umask(0);
    boolean direct = support.mechanism() == Mechanism.MOUNT && !byHelper;
    System.exit(serve(port, direct ? null : FuseSupport.helper()));
  }

  private static int serve(int port, @Nullable Path helper) throws InterruptedException {
    try (DiskServer server = new DiskServer(port, helper)) {
      Runtime.getRuntime().addShutdownHook(new Thread(server::close, "unmount"));
      Thread.ofPlatform().daemon().name("input").start(() -> watchInput(server));
      System.out.println(READY + server.address());
      System.out.println(server.secret().headerLine());
      System.out.flush();
      server.awaitStop();
      return 0;
    } catch (IOException e) {
      System.err.println("The disk daemon can not listen: " + e.getMessage());
      return 70;
    }
  }

  private static void watchInput(DiskServer server) {
    try {
      // What is written to it does not matter; that it ends does.
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // As good as its end.
    }
    server.requestStop();
  }
}
