package org.ordeal.suite;

import java.io.StringWriter;
import java.util.function.Consumer;
import org.ordeal.runner.run.Interruption;

/** Keeps the lines of a campaign. */
public final class Lines implements Consumer<String> {

  private final StringWriter text = new StringWriter();

  @Override
  public void accept(String line) {
    text.append(line).append('\n');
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
