package org.ordeal.faults.toxiproxy;

/** BadRequestsConformance against the Go server, where there is one. */
final class BadRequestsGoServerIT extends BadRequestsConformance {
  BadRequestsGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
