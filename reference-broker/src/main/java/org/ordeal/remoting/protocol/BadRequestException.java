package org.ordeal.remoting.protocol;

/** A request that lacks a field, or has one that cannot be read: it had no effect. */
public final class BadRequestException extends Exception {
  private final int code;
  private final String message;

  public BadRequestException(String message) {
    this(ResponseCode.INVALID_PARAMETER, message);
  }

  /**
   * @param code the {@link ResponseCode} to answer with
   */
  public BadRequestException(int code, String message) {
    super(message, null, false, false);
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
}
