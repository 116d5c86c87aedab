package org.ordeal.workloads;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.ClientProgram.Traffic;
import org.ordeal.workloads.client.MessageSizes;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/**
 * Traffic whose lanes are the queues of a layout: the common part of workloads on queues, and the
 * easiest start for a new one. A subclass generates steps with {@link #random} alone, so that the
 * same seed gives the same steps.
 */
public abstract class QueueTraffic implements Traffic {

  /** Option: length of every message's body in bytes; without it, lengths are generated. */
  public static final String BODY_BYTES = "bodyBytes";

  /** Option: the longest body that is generated, in bytes. */
  static final String MAX_BODY_BYTES = "mostBodyBytes";

  /** Option: which of the client nodes this is, from 0; background readers are shared out by it. */
  static final String CLIENT_INDEX = "clientIndex";

  /** Option: how many client nodes there are. */
  static final String CLIENT_COUNT = "clientCount";

  /** For a cluster whose limit is not known, and which may be in use. */
  private static final int CAUTIOUS_BODY_BYTES = 32 << 10;

  /** Load that was asked for. */
  protected final Request.Load load;

  /** Options of the load. */
  protected final LoadOptions options;

  /** The only source of randomness. */
  protected final RandomGenerator random;

  /** Every queue of the load; the number of a queue here is that of its lane. */
  protected final List<Layout.Queue> queues;

  /** Traffic of one load. */
  protected QueueTraffic(Request.Load load, RandomGenerator random) {
    this.load = load;
    this.options = new LoadOptions(load.options());
    this.random = random;
    this.queues = load.layout().queues();
  }

  @Override
  public List<Integer> lanes() {
    return Collections.nCopies(queues.size(), load.processesPerQueue());
  }

  /** Returns the lengths of the load's messages. */
  protected final MessageSizes sizes() {
    int fixed = options.integer(BODY_BYTES, 0);
    return fixed > 0
        ? MessageSizes.exactly(fixed)
        : new MessageSizes(
            1,
            options.integer(MAX_BODY_BYTES, CAUTIOUS_BODY_BYTES),
            load.ratePerSecond() * options.integer(CLIENT_COUNT, 1),
            load.seed());
  }

  /**
   * One reader for each queue that falls to this client node.
   *
   * @param name how the names of their threads begin
   */
  protected final Map<String, Background> oneReaderPerQueue(
      String name, java.util.function.Function<Layout.Queue, Background> reader) {
    int index = options.integer(CLIENT_INDEX, 0);
    int count = options.integer(CLIENT_COUNT, 1);
    Map<String, Background> readers = new HashMap<>();
    for (int i = 0; i < queues.size(); i++) {
      if (i % count == index % count) {
        Layout.Queue queue = queues.get(i);
        readers.put(name + "-" + queue.key(), reader.apply(queue));
      }
    }
    return readers;
  }
}
