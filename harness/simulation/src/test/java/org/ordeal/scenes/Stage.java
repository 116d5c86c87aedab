package org.ordeal.scenes;

import java.io.OutputStream;
import java.net.InetAddress;
import java.util.Map;
import org.ordeal.simulation.kernel.ProcessClock;
import org.ordeal.simulation.kernel.ProcessSetup;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;

/** Starts the further processes of a scene. */
final class Stage {
  private Stage() {}

  static SimulatedProcess start(SimulatedProcess.EntryPoint main) {
    return start(new ProcessClock(), main);
  }

  static SimulatedProcess start(ProcessClock clock, SimulatedProcess.EntryPoint main) {
    var setup =
        new ProcessSetup(
            "other",
            true,
            InetAddress.ofLiteral("127.0.0.2"),
            Map.of(),
            Map.of(),
            OutputStream.nullOutputStream(),
            clock,
            Stage.class.getClassLoader());
    return SimulatedThread.caller().kernel().start(setup, main);
  }
}
