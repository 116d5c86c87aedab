package com.example;

import org.ordeal.junit.TestCluster;

/** One cluster for several test classes. It starts on first use, and ends with the JVM. */
final class SharedCluster {

  static final TestCluster CLUSTER =
      TestCluster.builder().topology("dledger").nameServers(1).proxies(1).start();

  private SharedCluster() {}
}
