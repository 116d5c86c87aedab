package org.ordeal.runner.load;

import java.util.List;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.runtime.LogTail;

/** Explains why the process of one of Ordeal's own clients has ended. */
public final class ClientEnd {
  private static final int LOG_LINES = 60;
  private static final String OUT_OF_MEMORY = "Terminating due to java.lang.OutOfMemoryError";

  private ClientEnd() {}

  /** Returns a sentence without its full stop, with the cause and the place of the client's log. */
  public static String describe(ClusterNode client) {
    String code =
        client.exitCode().isPresent() ? " with exit code " + client.exitCode().getAsInt() : "";
    return "Ordeal's client %s ended%s, because %s. Its log is nodes/%1$s/%s"
        .formatted(client.name(), code, cause(client), LogTail.CONSOLE);
  }

  private static String cause(ClusterNode client) {
    if (client.wasSignalled()) {
      return "a signal from outside killed it";
    }
    List<String> lines = client.lastLogLines(LOG_LINES);
    if (lines.stream().anyMatch(line -> line.contains(OUT_OF_MEMORY))) {
      return "it ran out of memory";
    }
    return lines.isEmpty()
        ? "of an error that it did not log"
        : "of an error; it last logged \"%s\"".formatted(lines.getLast().strip());
  }
}
