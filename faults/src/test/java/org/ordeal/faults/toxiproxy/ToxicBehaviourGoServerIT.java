package org.ordeal.faults.toxiproxy;

import org.junit.jupiter.api.Tag;

/** ToxicBehaviourConformance against the Go server, where there is one. */
@Tag("toxiproxy-tool")
final class ToxicBehaviourGoServerIT extends ToxicBehaviourConformance {
  ToxicBehaviourGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
