package org.ordeal.faults;

/** A fault could not be injected or healed; the message is a sentence that says what was tried. */
public class FaultException extends Exception {

  public FaultException(String message) {
    super(message);
  }

  public FaultException(String message, Throwable cause) {
    super(message, cause);
  }
}
