package org.ordeal.faults.toxiproxy;

import org.junit.jupiter.api.Tag;

/** ApiTranscriptConformance against the Go server, where there is one. */
@Tag("toxiproxy-tool")
final class ApiTranscriptGoServerIT extends ApiTranscriptConformance {
  ApiTranscriptGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
