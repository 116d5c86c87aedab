package org.ordeal.mutants;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.RoleView;
import org.ordeal.store.CommitLog;

/** Throws away the last 50 entries of an intact log: at one start, or at every fail-over. */
public final class TailCut {

  private static final int ENTRIES = 50;
  private static final String DUE = "cut-due";
  private static final String DONE = "cut-done";

  private final Path store;
  private final Callable<Replica> opener;
  private final List<Consumer<RoleView>> roles = new CopyOnWriteArrayList<>();
  private final List<Replica.ArrivalListener> arrivals = new CopyOnWriteArrayList<>();
  private final AtomicBoolean following = new AtomicBoolean();
  private final AtomicBoolean reopened = new AtomicBoolean();
  private volatile Replica real;
  private volatile boolean closed;

  private TailCut(Path store, Callable<Replica> opener) throws Exception {
    this.store = store;
    this.opener = opener;
    this.real = opener.call();
    watch(real);
  }

  /** Cuts a log that is being opened, unless it is short or was cut before. */
  public static void atStart(Path store, CommitLog log) throws IOException {
    if (log.lastIndex() > ENTRIES + 10 && !Files.exists(store.resolve(DONE))) {
      Reached.mark();
      Files.createFile(store.resolve(DONE));
      log.truncateSuffix(log.lastIndex() - ENTRIES);
      // A checkpoint would prove that the log was longer.
      try (var checkpoints = Files.newDirectoryStream(store.resolve("state"), "state*")) {
        for (Path checkpoint : checkpoints) {
          Files.delete(checkpoint);
        }
      }
    }
  }

  /** Cuts a log that is being opened because its follower has lost the leader. */
  public static void ifDue(Path store, CommitLog log) throws IOException {
    if (Files.deleteIfExists(store.resolve(DUE))) {
      Files.deleteIfExists(store.resolve(DONE));
      atStart(store, log);
    }
  }

  /**
   * Returns a replica that opens its store anew whenever it loses its leader. Once would not do: on
   * a busy machine, the elections of the start would use that up while the log is empty.
   */
  public static Replica atFailOver(Path store, Callable<Replica> opener) throws IOException {
    TailCut cut;
    try {
      cut = new TailCut(store, opener);
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException(e);
    }
    return (Replica)
        Proxy.newProxyInstance(
            Replica.class.getClassLoader(),
            new Class<?>[] {Replica.class},
            (_, method, arguments) -> cut.call(method, arguments));
  }

  @SuppressWarnings("unchecked")
  private Object call(Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "onRoleChange" -> roles.add((Consumer<RoleView>) arguments[0]);
      case "onArrival" -> arrivals.add((Replica.ArrivalListener) arguments[0]);
      case "close" -> closed = true;
      default -> {}
    }
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void watch(Replica replica) {
    replica.onRoleChange(
        role -> {
          boolean follows = role.leader() != null && !role.leads();
          if (following.getAndSet(follows)
              && !follows
              && !closed
              && reopened.compareAndSet(false, true)) {
            Thread.ofPlatform().start(this::reopen);
          }
        });
  }

  private void reopen() {
    try {
      real.close();
      Files.createFile(store.resolve(DUE));
      real = opener.call();
      roles.forEach(real::onRoleChange);
      arrivals.forEach(real::onArrival);
      watch(real);
      reopened.set(false);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
