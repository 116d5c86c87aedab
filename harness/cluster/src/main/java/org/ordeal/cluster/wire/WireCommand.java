package org.ordeal.cluster.wire;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A command of the remoting protocol: an answer, or a request.
 *
 * @param code the answer's code, 0 for success; the request's code where it is a request
 * @param opaque number of the request that is answered
 * @param flag bit 0: an answer; bit 1: no answer is wanted
 * @param binary whether its header was in the binary format
 * @param remark words for people, possibly empty
 * @param fields named values of the header
 * @param body bytes behind the header, possibly none; not copied
 * @param language of the sender's library, such as {@code GO}; empty if it is not known
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record WireCommand(
    int code,
    int opaque,
    int flag,
    boolean binary,
    String remark,
    Map<String, String> fields,
    byte[] body,
    String language) {

  private static final int ANSWER = 1;

  /** Apache writes numbers as names of fields, which no strict JSON has. */
  private static final ObjectMapper JSON =
      StableJson.mapper().enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES).build();

  public WireCommand {
    fields = Map.copyOf(fields);
  }

  /** Returns a success without fields, for steps that no server answers. */
  public static WireCommand success(byte[] body) {
    return new WireCommand(0, 0, ANSWER, false, "", Map.of(), body, "");
  }

  /** Returns whether it answers a request. */
  public boolean answers() {
    return (flag & ANSWER) == ANSWER;
  }

  /** Returns whether the server did what was asked. */
  public boolean succeeded() {
    return code == 0;
  }

  /** Returns the body as text. */
  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /**
   * Returns the body as JSON.
   *
   * @throws IOException if it is no JSON
   */
  public JsonNode json() throws IOException {
    try {
      return JSON.readTree(text());
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }
}
