package org.ordeal.faults.toxiproxy;

import org.junit.jupiter.api.Tag;

/** BadRequestsConformance against the Go server, where there is one. */
@Tag("toxiproxy-tool")
final class BadRequestsGoServerIT extends BadRequestsConformance {
  BadRequestsGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
