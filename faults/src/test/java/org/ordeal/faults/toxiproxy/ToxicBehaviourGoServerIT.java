package org.ordeal.faults.toxiproxy;

/** ToxicBehaviourConformance against the Go server, where there is one. */
final class ToxicBehaviourGoServerIT extends ToxicBehaviourConformance {
  ToxicBehaviourGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
