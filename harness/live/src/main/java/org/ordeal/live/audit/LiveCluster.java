package org.ordeal.live.audit;

import java.io.IOException;
import java.util.Map;
import org.ordeal.live.audit.ClusterSnapshot.Broker;

/**
 * A cluster that others run: what an audit may ask of it, and the two names that it may create
 * there. Methods throw {@link IOException} where the cluster refuses or does not answer.
 */
interface LiveCluster {

  /** Returns the name by which the brokers know their cluster. */
  String name();

  /** Returns the name of the broker that was last seen at a host. */
  String brokerAt(String host);

  /** Asks every member once, also about a topic; the result lists the silent members too. */
  ClusterSnapshot look(String topic) throws InterruptedException;

  /** Returns how many writable queues of a topic the NameServers route, by group of any cluster. */
  Map<String, Integer> routes(String topic) throws IOException, InterruptedException;

  void createTopic(Broker master, String topic, int queues)
      throws IOException, InterruptedException;

  /** Creates a consumer group, unless it is there or the account may not manage groups. */
  void createGroup(Broker master, String name) throws IOException, InterruptedException;
}
