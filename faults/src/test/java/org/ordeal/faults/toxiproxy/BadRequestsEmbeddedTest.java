package org.ordeal.faults.toxiproxy;

/** BadRequestsConformance against the embedded server. */
final class BadRequestsEmbeddedTest extends BadRequestsConformance {
  BadRequestsEmbeddedTest() {
    super(TestServer.Kind.EMBEDDED);
  }
}
