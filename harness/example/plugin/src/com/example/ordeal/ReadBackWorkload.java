package com.example.ordeal;

import java.util.List;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.LoadDefaults;
import org.ordeal.workloads.QueueTraffic;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/** Sends messages and reads each back at once. */
public final class ReadBackWorkload implements Workload {

  @Override
  public String name() {
    return "read-back";
  }

  @Override
  public String description() {
    return "Sends, and reads each acknowledged message back at its offset.";
  }

  @Override
  public LoadDefaults defaults() {
    // At most 500 operations a second, 2 client nodes, 1 topic, 4 queues, 8 operations a queue.
    return new LoadDefaults(500, 2, 1, 4, 8);
  }

  @Override
  public List<String> checks() {
    return List.of("read-back", "durability", "availability");
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new SendAndRead(environment, load, random);
  }

  private static final class SendAndRead extends QueueTraffic {
    private final Operations operations;

    SendAndRead(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(load, random);
      this.operations = new Operations(environment, sizes(), load.sendTimeoutMillis());
    }

    @Override
    public ClientProgram.LaneStep next() {
      int lane = random.nextInt(queues.size());
      Layout.Queue queue = queues.get(lane);
      return new ClientProgram.LaneStep(
          lane,
          process -> {
            Long offset = operations.send(process, queue);
            if (offset != null) {
              operations.read(process, queue, offset, /* oldRoute= */ false);
            }
          });
    }
  }
}
