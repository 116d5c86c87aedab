package org.ordeal.conformance;

import java.util.Locale;
import java.util.Map;

/**
 * The requests that cases are written with: {@code requests.yaml}.
 *
 * <p>Each has a code, a receiver, fields with default values, readable names for short fields, and
 * the kind of its answer's body. Immutable.
 */
final class RequestTemplates {

  private static final Map<String, Object> SOURCES = CaseFiles.document("requests.yaml");

  /** Receiver of a request. */
  enum Receiver {
    BROKER,
    NAMESERVER;

    /** Returns the receiver that a template or the arguments of a step name. */
    static Receiver in(Map<String, Object> source) {
      return "nameserver".equals(source.get("to")) ? NAMESERVER : BROKER;
    }
  }

  /** Content of an answer's body. */
  enum BodyKind {
    /** Not compared. */
    NONE,
    /** JSON, with objects as keys, as fastjson writes it. */
    JSON,
    /** One stored message or several. */
    MESSAGES,
    /** Text, compared word by word. */
    TEXT;

    /** Returns the kind that a file of cases names, in lower case. */
    static BodyKind named(Object name) {
      return valueOf(String.valueOf(name).toUpperCase(Locale.ROOT));
    }
  }

  /**
   * One request.
   *
   * @param code request code
   * @param to receiver
   * @param fields names and default values; maps become property strings
   * @param names readable names of fields
   * @param body default body, possibly none
   * @param answer kind of the answer's body
   */
  record Template(
      int code,
      Receiver to,
      Map<String, Object> fields,
      Map<String, Object> names,
      Object body,
      BodyKind answer) {}

  private RequestTemplates() {}

  static boolean has(String name) {
    return SOURCES.containsKey(name);
  }

  /**
   * Returns a request.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  static Template named(String name) {
    if (!has(name)) {
      throw new IllegalArgumentException("There is no request " + name);
    }
    Map<String, Object> source = CaseFiles.map(SOURCES.get(name));
    return new Template(
        (Integer) source.getOrDefault("code", 0),
        Receiver.in(source),
        CaseFiles.map(source.get("fields")),
        CaseFiles.map(source.get("names")),
        source.getOrDefault("body", ""),
        BodyKind.named(source.getOrDefault("answer", BodyKind.JSON)));
  }

  /** Returns the receiver of any step; the broker for one that is no request. */
  static Receiver receiver(Step step) {
    return Receiver.in(CaseFiles.map(SOURCES.getOrDefault(step.call(), step.arguments())));
  }
}
