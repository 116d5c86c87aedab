package org.ordeal.conformance;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that cases are written with: {@code requests.yaml}.
 *
 * <p>Each has a code, a receiver, fields with default values, readable names for short fields, and
 * the kind of its answer's body. Immutable.
 */
final class RequestTemplates {

  private final Map<String, Template> templates = new LinkedHashMap<>();

  /** Receiver of a request. */
  enum Receiver {
    BROKER,
    NAMESERVER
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

  RequestTemplates() {
    CaseFiles.document("requests.yaml")
        .forEach(
            (name, body) -> {
              Map<String, Object> source = CaseFiles.map(body);
              templates.put(
                  name,
                  new Template(
                      (Integer) source.getOrDefault("code", 0),
                      "nameserver".equals(source.get("to")) ? Receiver.NAMESERVER : Receiver.BROKER,
                      CaseFiles.map(source.get("fields")),
                      CaseFiles.map(source.get("names")),
                      source.getOrDefault("body", ""),
                      BodyKind.named(source.getOrDefault("answer", BodyKind.JSON))));
            });
  }

  Optional<Template> find(String name) {
    return Optional.ofNullable(templates.get(name));
  }
}
