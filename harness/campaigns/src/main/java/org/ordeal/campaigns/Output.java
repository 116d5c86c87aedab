package org.ordeal.campaigns;

/** The lines that a campaign prints. Thread-safe. */
public interface Output {

  /** Prints a line of progress. */
  void log(String line);

  /** Prints a result. */
  void result(String text);
}
