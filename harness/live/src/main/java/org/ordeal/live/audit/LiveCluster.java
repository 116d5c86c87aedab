package org.ordeal.live.audit;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * A cluster that others run: what an audit may ask of it, and the few names that it may create
 * there. Used by several threads.
 */
interface LiveCluster extends AutoCloseable {

  /** Returns the name by which the brokers know their cluster. */
  String name();

  /** Asks every member once; the result also lists the members that do not answer. */
  ClusterSnapshot look() throws InterruptedException;

  /**
   * Returns how many queues of a topic each group takes messages in, in every cluster of the
   * NameServers.
   *
   * @return by group; without the groups that do not have the topic
   * @throws IOException where no NameServer answers
   */
  Map<String, Integer> queues(String topic) throws IOException, InterruptedException;

  /**
   * Returns {@link #queues} plus the read-only queues, as after a topic was made smaller.
   *
   * @throws IOException where no NameServer answers
   */
  Map<String, Integer> storedQueues(String topic) throws IOException, InterruptedException;

  /**
   * Returns how many messages a topic has ever had, with those that were deleted.
   *
   * @param queues of the topic, by group
   * @throws IOException where a master does not answer
   */
  long messages(String topic, Map<String, Integer> queues) throws IOException, InterruptedException;

  /**
   * Returns the brokers of some groups that do not know a topic, or do not answer.
   *
   * @return their names
   */
  List<String> unawareOf(String topic, Collection<String> groups) throws InterruptedException;

  /** Returns the configuration of the controllers; empty where there are none, or none answers. */
  Properties controllers() throws InterruptedException;

  /**
   * Creates a topic in some groups of brokers.
   *
   * @param queues of each group
   * @throws IOException where a master refuses or does not answer
   */
  void createTopic(String topic, int queues, Collection<String> groups)
      throws IOException, InterruptedException;

  /**
   * Creates a consumer group in some groups of brokers, unless it is there.
   *
   * @throws IOException where a master refuses or does not answer
   */
  void createGroup(String name, Collection<String> groups) throws IOException, InterruptedException;

  @Override
  void close();
}
