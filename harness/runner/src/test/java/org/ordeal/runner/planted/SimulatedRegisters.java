package org.ordeal.runner.planted;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.ordeal.runner.planted.SimulatedCluster.Answer;

/** Registers, and the clients that use them: committed offsets. */
final class SimulatedRegisters {

  private final SimulatedLoad load;
  private final SimulatedCluster cluster;
  private final Random random;
  private final Map<String, @Nullable Long> held = new HashMap<>();
  private long fresh = 1;

  SimulatedRegisters(SimulatedLoad load) {
    this.load = load;
    this.cluster = load.cluster;
    this.random = load.random;
  }

  Runnable groupOffsets() {
    load.mayLosePower(() -> {});
    load.clients(
        3,
        (client, queue, then) -> {
          String register = queue + "/register-0";
          if (random.nextInt(5) < 3) {
            cluster.read(client, "read", register, null, () -> held.get(register), _ -> then.run());
            return;
          }
          // Some writes repeat a value.
          long value = random.nextInt(5) == 0 ? fresh : ++fresh;
          cluster.write(
              client,
              "write",
              register,
              value,
              () -> {
                held.put(register, value);
                return Answer.ok(value);
              },
              _ -> then.run());
        });
    return () -> {};
  }
}
