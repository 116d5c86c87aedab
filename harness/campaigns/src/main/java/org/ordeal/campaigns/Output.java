package org.ordeal.campaigns;

/** The lines that a campaign prints. Thread-safe. */
public interface Output {

  /** Prints progress, for whoever waits. */
  void say(String line);

  /** Prints a result. */
  void result(String text);
}
