package org.ordeal.faults.toxiproxy;

/** BadRequestsConformance against the Go server, where there is one. */
final class BadRequestsGoServerTest extends BadRequestsConformance {
  BadRequestsGoServerTest() {
    super(TestServer.Kind.GO);
  }
}
