package org.ordeal.live.audit;

import java.util.List;

/** The names that a platform, such as Kubernetes, gives the hosts of brokers. Thread-safe. */
public interface BrokerNames {

  /** Names each broker by its host. */
  BrokerNames HOSTS = host -> host;

  /** Learns the names of brokers that answer at these hosts as processes not seen before. */
  default void lookUp(List<String> hosts) throws InterruptedException {}

  /** Returns the last name that was found for a host; the host itself where there is none. */
  String name(String host);
}
