package org.ordeal.remoting.protocol;

import java.util.Map;

/** A request that lacks a field, or has one that cannot be read: it had no effect. */
public final class BadRequestException extends Exception {
  private final int code;
  private final String message;
  private final Map<String, String> fields;

  /** Creates a refusal with code 1, which Apache RocketMQ gives to what it cannot read. */
  public BadRequestException(String message) {
    this(ResponseCode.SYSTEM_ERROR, message);
  }

  /**
   * @param code the {@link ResponseCode} to answer with
   */
  public BadRequestException(int code, String message) {
    this(code, message, Map.of());
  }

  public BadRequestException(int code, String message, Map<String, String> fields) {
    super(message, null, false, false);
    this.fields = fields;
    this.code = code;
    this.message = message;
  }

  /** The message, never null. */
  public String message() {
    return message;
  }

  public int code() {
    return code;
  }

  public Command answer() {
    return Command.answer(code, message).withFields(fields);
  }

  /** Returns the answer with the fields that its request always gets, except with code 1. */
  public Command answer(Map<String, String> usual) {
    return code == ResponseCode.SYSTEM_ERROR ? answer() : answer().withFields(usual);
  }
}
