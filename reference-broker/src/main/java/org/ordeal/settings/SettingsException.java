package org.ordeal.settings;

/** A property file that cannot be used; the message is one or more sentences for its author. */
public final class SettingsException extends Exception {
  public SettingsException(String message) {
    super(message);
  }
}
