package org.ordeal.faults.toxiproxy;

/** ToxicBehaviourConformance against the embedded server. */
final class ToxicBehaviourEmbeddedIT extends ToxicBehaviourConformance {
  ToxicBehaviourEmbeddedIT() {
    super(TestServer.Kind.EMBEDDED);
  }
}
