package org.ordeal.settings;

/** A property file that cannot be used; the message is written for its author. */
public final class SettingsException extends Exception {
  public SettingsException(String message) {
    super(message);
  }
}
