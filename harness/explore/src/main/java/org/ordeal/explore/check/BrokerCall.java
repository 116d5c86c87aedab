package org.ordeal.explore.check;

import java.io.IOException;

/** Work that waits for a broker or its disk. */
public interface BrokerCall {
  void run() throws IOException, InterruptedException;
}
