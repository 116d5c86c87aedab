package org.ordeal.workloads.client;

import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.Nullable;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * The way of one recorded request to the master of a group. Immutable.
 *
 * @param address {@code host:port}; null if no NameServer knows a master
 * @param timeoutMillis how long to wait for one answer
 */
public record MasterRoute(@Nullable String address, long timeoutMillis) {
  /** A node that is cut off must not hold up the load for as long as it does not answer. */
  static final long OLD_ROUTE_MILLIS = 500;

  /** The meaning of a refusal, or of a missing answer. */
  public enum OnFailure {
    /** The operation only reads, so it has had no effect. */
    NO_EFFECT,
    /** The operation is one write, and the table of {@link Outcomes} decides. */
    BY_OUTCOME,
    /** A part of the operation may have taken effect. */
    UNKNOWN_EFFECT
  }

  /** The requests of an operation. */
  public interface MasterCall {
    /** Sends them, and returns the value with which the operation is {@code ok}. */
    @Nullable Object with(String address)
        throws RemotingException, MQBrokerException, InterruptedException, UnusableAnswer;
  }

  /** The answer to a read proves nothing; the message says why. */
  public static final class UnusableAnswer extends Exception {
    public UnusableAnswer(String message) {
      super(message, null, false, false);
    }
  }

  /**
   * Returns the route to a group's master, as the NameServers name it.
   *
   * @param old whether to take the former master while there is one, as a client with an old route
   *     does: a node that was deposed must refuse, or answer as the leader would
   */
  public static MasterRoute of(
      ClientEnvironment environment, String group, boolean old, long timeoutMillis) {
    String former = old ? environment.leaders().former(group) : null;
    return former == null
        ? new MasterRoute(environment.leaders().of(group), timeoutMillis)
        : new MasterRoute(former, Math.min(timeoutMillis, OLD_ROUTE_MILLIS));
  }

  /**
   * Records an operation from its invocation to its end, and returns whether it is {@code ok}.
   *
   * @param value of the invocation, and of any end but {@code ok}
   */
  public boolean record(
      RecordedProcess process,
      String f,
      String key,
      @Nullable Object value,
      OnFailure onFailure,
      MasterCall exchange)
      throws InterruptedException {
    String node = address == null ? null : ClientEnvironment.nodeAt(address);
    process.invoke(f, key, node, value);
    if (address == null) {
      process.fail(null, value, "no NameServer knows a master");
      return false;
    }
    try {
      process.ok(node, exchange.with(address));
      return true;
    } catch (UnusableAnswer e) {
      process.fail(node, value, String.valueOf(e.getMessage()));
    } catch (RemotingException | MQBrokerException e) {
      switch (onFailure) {
        case NO_EFFECT -> process.fail(node, value, Outcomes.text(e));
        case BY_OUTCOME -> Outcomes.complete(process, node, value, e);
        case UNKNOWN_EFFECT -> process.info(node, value, Outcomes.text(e));
      }
    }
    return false;
  }
}
