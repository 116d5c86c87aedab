package org.ordeal.workloads;

import java.util.Map;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.ClientProgram.LaneStep;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.QueueFollower;
import org.ordeal.workloads.control.Request;

/**
 * Unique messages to queues chosen at random, and one reader that follows each queue. A subclass
 * replaces the sends ({@link #next}), the readers ({@link #background}) or both.
 */
class SendTraffic extends QueueTraffic {

  final ClientEnvironment environment;
  final Operations operations;

  SendTraffic(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
    super(load, random);
    this.environment = environment;
    this.operations = new Operations(environment, sizes(), load.sendTimeoutMillis());
  }

  @Override
  public LaneStep next() {
    int lane = random.nextInt(queues.size());
    return new LaneStep(lane, process -> operations.send(process, queues.get(lane)));
  }

  @Override
  public Map<String, Background> background() {
    return oneReaderPerQueue("follow", queue -> QueueFollower.of(operations, queue));
  }
}
