package org.ordeal.workloads.control;

import java.io.IOException;
import java.io.Writer;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Turns control messages into lines and back. Thread-safe. */
public final class ControlCodec {

  private final ObjectMapper json =
      StableJson.mapper()
          .registerSubtypes(Request.class.getPermittedSubclasses())
          .registerSubtypes(Reply.class.getPermittedSubclasses())
          .build();

  /**
   * A request with the number that its reply will carry.
   *
   * @param id unique on its connection
   * @param request what is asked
   */
  public record NumberedRequest(long id, Request request) {}

  /**
   * A reply with the number of its request.
   *
   * @param id number of the request
   * @param reply the answer
   */
  public record NumberedReply(long id, Reply reply) {}

  /** Writes a message as one line, and flushes it. Several threads may share the writer. */
  public void send(Object message, Writer out) throws IOException {
    String line;
    try {
      line = json.writeValueAsString(message) + "\n";
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
    synchronized (out) {
      out.write(line);
      out.flush();
    }
  }

  /**
   * Decodes a line.
   *
   * @throws IOException if the line is no message of this type
   */
  public <T> T read(String line, Class<T> type) throws IOException {
    try {
      return json.readValue(line, type);
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }
}
