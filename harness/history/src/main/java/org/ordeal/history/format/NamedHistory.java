package org.ordeal.history.format;

import java.io.IOException;
import org.ordeal.history.OperationStream;

/** A history that a function opens. */
record NamedHistory(String name, HistoryOpener opener) implements HistorySource {

  /** Starts one reading. */
  interface HistoryOpener {
    OperationStream open() throws IOException;
  }

  @Override
  public OperationStream open() throws IOException {
    return opener.open();
  }
}
