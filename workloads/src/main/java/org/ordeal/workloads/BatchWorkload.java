package org.ordeal.workloads;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/** Batches of unique messages: an acknowledged one is stored whole and in one piece. */
public final class BatchWorkload extends DescribedWorkload {

  /** Option: most messages of a batch. */
  static final String BATCH = "batch";

  public BatchWorkload() {
    super(
        "batch",
        "Sends batches of up to 16 messages: an acknowledged batch is stored completely, in order,"
            + " at consecutive offsets.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("batches", "durability", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new Batches(environment, load, random);
  }

  private static final class Batches extends SendTraffic {
    private final int most;

    /** Processes for the messages behind the first of a batch. */
    private final Queue<RecordedProcess> idle = new ConcurrentLinkedQueue<>();

    Batches(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
      this.most = options.whole(BATCH, 16);
    }

    @Override
    ClientProgram.Step step(Layout.Queue queue) {
      int messages = random.nextInt(most) + 1;
      return process -> send(process, queue, messages);
    }

    private void send(RecordedProcess first, Layout.Queue queue, int messages) {
      List<RecordedProcess> processes = new ArrayList<>(List.of(first));
      while (processes.size() < messages) {
        RecordedProcess process = idle.poll();
        processes.add(process == null ? environment.recorder().newProcess() : process);
      }
      operations.sendBatch(processes, queue);
      idle.addAll(processes.subList(1, messages));
    }
  }
}
