package org.ordeal.campaigns;

import java.io.StringWriter;

/** Keeps the lines of a campaign, progress and results together. */
public final class Lines implements Output {

  private final StringWriter text = new StringWriter();

  @Override
  public void say(String line) {
    text.append(line).append('\n');
  }

  @Override
  public void result(String line) {
    say(line);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
