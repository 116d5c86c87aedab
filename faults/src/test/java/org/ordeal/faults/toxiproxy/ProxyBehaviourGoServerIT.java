package org.ordeal.faults.toxiproxy;

/** ProxyBehaviourConformance against the Go server, where there is one. */
final class ProxyBehaviourGoServerIT extends ProxyBehaviourConformance {
  ProxyBehaviourGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
