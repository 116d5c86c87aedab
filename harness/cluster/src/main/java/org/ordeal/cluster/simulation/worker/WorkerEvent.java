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
        ? new WorkerEvent(decoded(fields[1]), decoded(fields[2]))
        : new WorkerEvent("log", line);
  }

  String line() {
    return String.join(
        " ",
        MARK,
        URLEncoder.encode(kind, StandardCharsets.UTF_8),
        URLEncoder.encode(text, StandardCharsets.UTF_8));
  }

  private static String decoded(String field) {
    return URLDecoder.decode(field, StandardCharsets.UTF_8);
  }
}
