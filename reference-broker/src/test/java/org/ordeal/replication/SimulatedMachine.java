package org.ordeal.replication;

import java.io.IOException;
import java.util.Random;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaFactory;
import org.ordeal.store.SimulatedDisk;

/** Opens a replica on a simulated disk, for tests of a whole broker. */
public final class SimulatedMachine implements ReplicaFactory {
  private SimulatedDisk disk = new SimulatedDisk();

  @Override
  public Replica open(ReplicaConfig config) throws IOException {
    return new JRaftReplica(config, disk);
  }

  /** Fails all further writes of the open replica; the next one finds only what was forced. */
  public void cutPower() {
    disk.losePowerAt(0);
    disk = disk.powerLoss(new Random(0), 0);
  }
}
