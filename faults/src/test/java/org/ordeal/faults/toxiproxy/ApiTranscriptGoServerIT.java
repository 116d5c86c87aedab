package org.ordeal.faults.toxiproxy;

/** ApiTranscriptConformance against the Go server, where there is one. */
final class ApiTranscriptGoServerIT extends ApiTranscriptConformance {
  ApiTranscriptGoServerIT() {
    super(TestServer.Kind.GO);
  }
}
