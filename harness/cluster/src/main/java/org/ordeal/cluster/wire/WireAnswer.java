package org.ordeal.cluster.wire;

import java.util.Map;
import java.util.TreeMap;

/**
 * A command that a server sent: an answer, or a request of its own.
 *
 * @param code the answer's code, 0 for success; the request's code where it is a request
 * @param opaque number of the request that is answered
 * @param flag bit 0: an answer; bit 1: no answer is wanted
 * @param binary whether its header was in the binary format
 * @param remark words for people, possibly empty
 * @param fields named values of the header
 * @param body bytes behind the header, possibly none; not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record WireAnswer(
    int code,
    int opaque,
    int flag,
    boolean binary,
    String remark,
    Map<String, String> fields,
    byte[] body) {

  private static final int ANSWER = 1;

  public WireAnswer {
    fields = Map.copyOf(new TreeMap<>(fields));
  }

  /** Returns a success without fields, for steps that no server answers. */
  public static WireAnswer success(byte[] body) {
    return new WireAnswer(0, 0, ANSWER, false, "", Map.of(), body);
  }

  /** Returns whether it answers a request. */
  boolean answers() {
    return (flag & ANSWER) == ANSWER;
  }
}
