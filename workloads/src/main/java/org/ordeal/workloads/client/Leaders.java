package org.ordeal.workloads.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of the groups' masters, as the NameServers tell them: refreshed once a second, and
 * asked of the next NameServer when one does not answer. Thread-safe.
 */
final class Leaders implements ClientEnvironment.Masters, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Leaders.class);
  private static final long REFRESH_MILLIS = 500;
  private static final long ASK_MILLIS = 1_000;

  /** The Apache client's default interval between two looks at a route. */
  private static final long ROUTE_LIFE_MILLIS = 30_000;

  private final BrokerWire wire;
  private final List<String> nameServers;
  private final Thread refresher;
  private final Map<String, String> masters = new ConcurrentHashMap<>();
  private final Map<String, Former> formers = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> replicas = new ConcurrentHashMap<>();

  /** A master that another has followed, {@link System#nanoTime} of when that was seen. */
  private record Former(String address, long untilNanos) {}

  Leaders(BrokerWire wire, List<String> nameServers) {
    this.wire = wire;
    this.nameServers = List.copyOf(nameServers);
    this.refresher = Thread.ofVirtual().name("leaders").start(this::refresh);
  }

  @Override
  public @Nullable String of(String group) {
    return masters.get(group);
  }

  @Override
  public List<String> replicas(String group) {
    return List.copyOf(replicas.getOrDefault(group, Set.of()));
  }

  @Override
  public @Nullable String former(String group) {
    Former former = formers.get(group);
    if (former == null
        || System.nanoTime() - former.untilNanos > ROUTE_LIFE_MILLIS * 1_000_000
        || former.address.equals(masters.get(group))) {
      return null;
    }
    return former.address;
  }

  private void refresh() {
    try {
      for (int at = 0; ; ) {
        boolean answered = refreshFrom(nameServers.get(at));
        at = answered ? at : (at + 1) % nameServers.size();
        Thread.sleep(answered || at == 0 ? REFRESH_MILLIS : 0);
      }
    } catch (InterruptedException closed) {
      // The routes are no longer needed.
    }
  }

  private boolean refreshFrom(String nameServer) throws InterruptedException {
    try {
      // A restarted NameServer knows no group for up to 30 s; Apache's clients keep their routes.
      wire.cluster(nameServer, ASK_MILLIS).getBrokerAddrTable().forEach(this::take);
      return true;
    } catch (RemotingException | MQBrokerException | RuntimeException e) {
      log.debug("NameServer {} did not report the masters", nameServer, e);
      return false;
    }
  }

  private void take(String group, BrokerData data) {
    Map<Long, String> addresses = data.getBrokerAddrs();
    replicas.computeIfAbsent(group, _ -> ConcurrentHashMap.newKeySet()).addAll(addresses.values());
    String master = addresses.get(MixAll.MASTER_ID);
    String was = master == null ? masters.remove(group) : masters.put(group, master);
    if (master != null && was != null && !master.equals(was)) {
      formers.put(group, new Former(was, System.nanoTime()));
    }
  }

  @Override
  public void close() {
    refresher.interrupt();
  }
}
