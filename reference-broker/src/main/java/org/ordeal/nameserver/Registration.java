package org.ordeal.nameserver;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Registration of one broker at a NameServer.
 *
 * @param brokerAddr where clients reach it, {@code host:port}
 * @param brokerId 0 for the master
 * @param haServerAddr told to slaves of this master
 * @param timeoutMillis forgotten after so long a silence
 * @param version of the topics; changes with each of them
 * @param topics by name; only a master's are taken
 * @param filterServers addresses, mostly none
 */
record Registration(
    String cluster,
    String brokerName,
    String brokerAddr,
    long brokerId,
    String haServerAddr,
    long timeoutMillis,
    boolean enableActingMaster,
    @Nullable String zoneName,
    Version version,
    Map<String, TopicQueues> topics,
    List<String> filterServers) {

  /** RocketMQ's timeout for a broker that names none. */
  static final long DEFAULT_TIMEOUT_MILLIS = 120_000;

  Registration {
    topics = Map.copyOf(topics);
    filterServers = List.copyOf(filterServers);
  }

  /** Returns the estimated bytes of this record, and of its texts in an answer. */
  long bytes() {
    var names = List.of(cluster, brokerName, brokerAddr, haServerAddr, String.valueOf(zoneName));
    return bytes(names) + bytes(filterServers) + bytes(topics.keySet()) / 2;
  }

  /** Returns the estimated bytes of table rows with these names; JSON may escape each character. */
  static long bytes(Collection<String> names) {
    return names.stream().mapToLong(name -> 160 + 8L * name.length()).sum();
  }

  /** Version of a broker's topics; {@code stateVersion} is the term of its leader. */
  record Version(long stateVersion, long timestamp, long counter) {
    static final Version NONE = new Version(0, 0, 0);
  }

  /** A topic's queues on one broker. */
  record TopicQueues(int readQueueNums, int writeQueueNums, int perm, int topicSysFlag) {
    static final int PERM_WRITE = 2;
    static final int PERM_READ = 4;

    TopicQueues readOnly() {
      return withPerm(perm & ~PERM_WRITE);
    }

    TopicQueues withPerm(int perm) {
      return new TopicQueues(readQueueNums, writeQueueNums, perm, topicSysFlag);
    }
  }
}
