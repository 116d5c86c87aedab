package org.ordeal.workloads.client;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;

/** Repeats requests to brokers, and sends them to several at once. */
public final class BrokerCalls {
  private static final long RETRY_MILLIS = 100;

  private BrokerCalls() {}

  /** Requests that may be sent again. */
  public interface RepeatableCall<T> {
    T run() throws RemotingException, MQBrokerException, InterruptedException;
  }

  /** Repeats a call until it succeeds; throws its first failure after a {@link System#nanoTime}. */
  public static <T> T retrying(long deadline, RepeatableCall<T> call)
      throws RemotingException, MQBrokerException, InterruptedException {
    while (true) {
      try {
        return call.run();
      } catch (RemotingException | MQBrokerException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
        Thread.sleep(RETRY_MILLIS);
      }
    }
  }

  /** Acts on each subject in a thread of its own, and waits for all. */
  public static <T> void inParallel(Collection<T> subjects, Consumer<T> action)
      throws InterruptedException {
    List<Thread> threads =
        subjects.stream().map(one -> Thread.startVirtualThread(() -> action.accept(one))).toList();
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
