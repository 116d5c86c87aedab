package org.ordeal.faults.toxiproxy;

import org.junit.jupiter.api.Tag;

/** ProxyBehaviourConformance against the Go server, where there is one. */
@Tag("toxiproxy-tool")
final class ProxyBehaviourGoServerIT extends ProxyBehaviourConformance {
  ProxyBehaviourGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
