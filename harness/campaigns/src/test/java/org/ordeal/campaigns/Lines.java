package org.ordeal.campaigns;

import java.io.StringWriter;
import org.ordeal.runner.run.Interruption;

/** Keeps the lines of a campaign, progress and results together. */
public final class Lines implements Output {

  private final StringWriter text = new StringWriter();

  @Override
  public void log(String line) {
    text.append(line).append('\n');
  }

  @Override
  public void result(String line) {
    log(line);
  }

  @Override
  public String toString() {
    return text.toString();
  }

  /** Returns a testbed that prints here. */
  public Testbed testbed() {
    return new Testbed(this, new Interruption());
  }
}
