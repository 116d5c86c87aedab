package org.ordeal.workloads;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.features.Names;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Topics and consumer groups that are created and deleted while messages are sent to others: does a
 * new leader know all that the old one had acknowledged?
 */
public final class ChurnWorkload extends DescribedWorkload {

  /** Option: share of operations that create, delete or list names. */
  static final String NAMES = "names";

  private static final String PREFIX = "ordeal-churn-";

  /** Names that a client node keeps in each broker group. */
  private static final int KEPT = 20;

  private static final int PROCESSES_PER_GROUP = 2;
  private static final int SETTLE_TIMEOUT_MILLIS = 3_000;
  private static final long SETTLE_MILLIS = 30_000;
  private static final long RETRY_MILLIS = 200;

  public ChurnWorkload() {
    super(
        "churn",
        "Creates and deletes topics and consumer groups during the load: each exists until it is"
            + " deleted, also after a change of leader.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("existence", "durability", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return new ClientProgram() {
      @Override
      public Traffic traffic(Request.Load load, RandomGenerator random) {
        return new SendsAndNames(environment, load, random);
      }

      // The last leader, too, is asked for what exists.
      @Override
      public void settle(Request.Drain drain) throws InterruptedException {
        Names names = new Names(environment, PREFIX, SETTLE_TIMEOUT_MILLIS);
        RecordedProcess process = environment.recorder().newProcess();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SETTLE_MILLIS);
        for (String group : drain.layout().groups()) {
          while (!names.list(process, group) && System.nanoTime() < deadline) {
            Thread.sleep(RETRY_MILLIS);
          }
        }
      }
    };
  }

  private static final class SendsAndNames extends SendTraffic {
    private final Names names;
    private final double share;
    private final List<String> groups;

    /** By broker group: names that exist and that nobody is using. */
    private final List<Queue<String>> existing;

    SendsAndNames(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
      this.names = new Names(environment, PREFIX, load.sendTimeoutMillis());
      this.share = options.share(NAMES, 0.2);
      this.groups = load.layout().groups();
      this.existing =
          groups.stream().<Queue<String>>map(_ -> new ConcurrentLinkedQueue<>()).toList();
    }

    /** One lane for each queue, and behind them one for the names of each broker group. */
    @Override
    public List<Integer> lanes() {
      List<Integer> lanes = new ArrayList<>(super.lanes());
      lanes.addAll(Collections.nCopies(groups.size(), PROCESSES_PER_GROUP));
      return lanes;
    }

    @Override
    public ClientProgram.Draw next() {
      if (random.nextDouble() >= share) {
        return super.next();
      }
      int group = random.nextInt(groups.size());
      boolean list = random.nextInt(4) == 0;
      Names.Kind kind = random.nextBoolean() ? Names.Kind.TOPIC : Names.Kind.GROUP;
      return new ClientProgram.Draw(
          queues.size() + group,
          process -> {
            if (list) {
              names.list(process, groups.get(group));
            } else {
              change(process, group, kind);
            }
          });
    }

    private void change(RecordedProcess process, int group, Names.Kind kind)
        throws InterruptedException {
      Queue<String> kept = existing.get(group);
      String oldest = kept.size() < KEPT ? null : kept.poll();
      if (oldest != null) {
        names.delete(process, groups.get(group), oldest);
        return;
      }
      String created = names.create(process, groups.get(group), kind);
      if (created != null) {
        kept.add(created);
      }
    }
  }
}
