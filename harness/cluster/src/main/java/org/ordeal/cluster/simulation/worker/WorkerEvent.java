package org.ordeal.cluster.simulation.worker;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** What a worker says in one line of its standard output. */
record WorkerEvent(String kind, String text) {
  private static final String MARK = "ordeal-event";

  /** Reads a line. What others print there, such as a debugger's agent, is for the user's log. */
  static WorkerEvent of(String line) {
    String[] fields = line.split(" ", 3);
    return fields.length == 3 && fields[0].equals(MARK)
        ? new WorkerEvent(fields[1], URLDecoder.decode(fields[2], StandardCharsets.UTF_8))
        : new WorkerEvent("log", line);
  }

  String line() {
    return String.join(" ", MARK, kind, URLEncoder.encode(text, StandardCharsets.UTF_8));
  }
}
