package org.ordeal.workloads.client;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.ordeal.workloads.client.BrokerCalls.inParallel;
import static org.ordeal.workloads.client.BrokerCalls.retrying;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.workloads.client.EndWatch.Ends;
import org.ordeal.workloads.client.EndWatch.UncertainEnd;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads every queue from its first offset to its end from each node that ought to serve reads.
 *
 * <p>First the end must be an end: a probe is acknowledged by each group, so that whatever its log
 * held before is decided, and then all nodes of a group must name the same end of every queue (see
 * {@link EndWatch}). A node that never gets there is told as {@link ReadStatus#UNRECOVERED}, and is
 * read as far as it can be.
 *
 * <p>In the history: {@code drain} operations (key: the queue, node: the node that was read, ok
 * value: a list of {@code [offset, value]}), and behind the last of them one {@code drain-end}. Its
 * invocation has the value {@code [min, end]} as the node names them, its completion {@code [min,
 * end]} as the node serves them: {@code end} is one past the last message that came, and everything
 * up to the named end was asked for. {@code ok} says that what did not come is not there; so does a
 * {@code fail} with {@link LogOperations#ENDS_SHORT}, of a node that has less than another.
 */
final class FinalReader {

  private static final Logger log = LoggerFactory.getLogger(FinalReader.class);
  private static final long REQUEST_MILLIS = 3_000;
  private static final long LOOK_MILLIS = 250;

  /**
   * A look takes three requests for each queue and node, so ends that agree or rest are seen less
   * often.
   */
  private static final long RESTING_LOOK_MILLIS = 1_000;

  private static final int PAIRS_PER_OPERATION = 512;
  private static final long STUCK_NANOS = 15_000_000_000L;
  private static final String INTERRUPTED = "The final read was interrupted.";

  private final BrokerWire wire;
  private final Recorder recorder;
  private final TopicSetup topics;
  private final Map<List<?>, DeadOffsets> sources = new ConcurrentHashMap<>();

  private final BeginningWatch beginnings = new BeginningWatch(BeginningWatch.TIMEOUT);
  private final @Nullable ReadMarks marks;
  private final String readName;
  private final String endName;

  /** With marks it makes a per-round read of what is new, under other names of operations. */
  FinalReader(BrokerWire wire, Recorder recorder, TopicSetup topics, @Nullable ReadMarks marks) {
    this.marks = marks;
    this.readName = marks == null ? LogOperations.FINAL_READ : LogOperations.ROUND_READ;
    this.endName = marks == null ? LogOperations.FINAL_READ_END : LogOperations.ROUND_READ_END;
    this.wire = wire;
    this.recorder = recorder;
    this.topics = topics;
  }

  /** Reasons why nothing counts as missing on a node's word. */
  private interface UncertainEnds {
    @Nullable UncertainEnd of(String node, String queue);
  }

  /** Reads all groups to their ends, in parallel. */
  ReadResult finalRead(FinalRead request) throws InterruptedException {
    Map<String, List<ServingNode>> groups =
        request.nodes().stream().collect(groupingBy(ServingNode::group, TreeMap::new, toList()));
    Map<String, NodeRead> reads = new ConcurrentHashMap<>();
    inParallel(
        groups.entrySet(), group -> readGroup(request, group.getKey(), group.getValue(), reads));
    return new ReadResult(
        request.nodes().stream()
            .map(node -> reads.getOrDefault(node.node(), aborted(node, INTERRUPTED)))
            .toList());
  }

  private void readGroup(
      FinalRead request, String group, List<ServingNode> nodes, Map<String, NodeRead> reads) {
    List<Layout.Queue> queues =
        request.layout().queues().stream().filter(queue -> queue.group().equals(group)).toList();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(request.timeoutMillis());
    try {
      UncertainEnds uncertainEnds =
          awaitStableEnds(
              group, queues, nodes.stream().filter(node -> !node.ended()).toList(), deadline);
      if (marks != null) {
        marks.begin(wire, queues, nodes);
      }
      inParallel(
          nodes,
          node ->
              reads.put(
                  node.node(),
                  readNode(
                      node, queues, uncertainEnds, node.ended() ? System.nanoTime() : deadline)));
    } catch (InterruptedException | RuntimeException | Error e) {
      log.error("The final read of group {} failed", group, e);
      String reason = "The final read of group %s failed: %s".formatted(group, Outcomes.text(e));
      nodes.forEach(node -> reads.putIfAbsent(node.node(), aborted(node, reason)));
    }
  }

  /**
   * Waits until all nodes agree on all ends and the ends hold still. A replica that gains on the
   * others moves the deadline.
   *
   * @return what was still undecided at the deadline
   */
  private UncertainEnds awaitStableEnds(
      String group, List<Layout.Queue> queues, List<ServingNode> nodes, long deadline)
      throws InterruptedException {
    long left = Math.max(1, deadline - System.nanoTime());
    Reply.Probed probed = topics.probe(List.of(group), java.time.Duration.ofNanos(left));
    String refused = probed.refused().get(group);
    if (refused != null) {
      return (node, queue) -> new UncertainEnd(refused, false);
    }
    EndWatch watch = new EndWatch();
    long until = deadline;
    boolean copied = false;
    while (true) {
      Map<String, Map<String, Ends>> told = new HashMap<>();
      Map<String, String> silent = new HashMap<>();
      for (ServingNode node : nodes) {
        try {
          told.put(node.node(), endsOf(node, queues));
        } catch (RemotingException | MQBrokerException e) {
          silent.put(
              node.node(),
              "%s at %s did not report the ends of its queues: %s"
                  .formatted(node.node(), node.address(), Outcomes.text(e)));
        }
      }
      long now = System.nanoTime();
      watch.look(now, told, silent);
      until = watch.gained() ? Math.max(until, now + left / 2) : until;
      if (watch.gained() && now > deadline + (FinalRead.MAX_TIMEOUTS - 1) * left) {
        throw new IllegalStateException(
            "its replicas are still catching up; give a longer --recovery");
      }
      boolean still = watch.stillFor(Math.max(STUCK_NANOS, left / 4));
      if (watch.settled() || now > until || (still && copied)) {
        return watch::uncertainEnd;
      }
      copied =
          still && haveCopiedLogs(nodes); // The next look shows whether that has moved a queue.
      boolean resting =
          watch.agrees() || watch.stillFor(TimeUnit.MILLISECONDS.toNanos(RESTING_LOOK_MILLIS));
      Thread.sleep(resting ? RESTING_LOOK_MILLIS : LOOK_MILLIS);
    }
  }

  /**
   * Returns whether nothing is left to copy: a queue that is short then has lost its entries. The
   * logs need never be equal, since other topics may still grow.
   */
  private boolean haveCopiedLogs(List<ServingNode> nodes) throws InterruptedException {
    try {
      long longest = logEnds(nodes).getMax();
      Thread.sleep(EndWatch.STABLE_MILLIS);
      return logEnds(nodes).getMin() >= longest;
    } catch (RemotingException | MQBrokerException | NumberFormatException silent) {
      return false;
    }
  }

  private LongSummaryStatistics logEnds(List<ServingNode> nodes)
      throws RemotingException, MQBrokerException, InterruptedException {
    var ends = new LongSummaryStatistics();
    for (ServingNode node : nodes) {
      var info = wire.runtimeInfo(node.address(), REQUEST_MILLIS);
      ends.accept(Long.parseLong(info.getOrDefault("commitLogMaxOffset", "")));
    }
    return ends;
  }

  private Map<String, Ends> endsOf(ServingNode node, List<Layout.Queue> queues)
      throws RemotingException, MQBrokerException, InterruptedException {
    Map<String, Ends> ends = new HashMap<>();
    for (Layout.Queue queue : queues) {
      ends.put(queue.key(), endsOf(node, queue));
    }
    return ends;
  }

  private Ends endsOf(ServingNode node, Layout.Queue queue)
      throws RemotingException, MQBrokerException, InterruptedException {
    long max = Math.max(0, wire.maxOffset(node.address(), queue, REQUEST_MILLIS));
    // A node that has no consume queue file yet names a first offset of -1 or 0.
    long min = Math.max(0, wire.minOffset(node.address(), queue, REQUEST_MILLIS));
    try {
      return new Ends(min, max, new QueueReader(source(node, queue)).servedEnd(min, max));
    } catch (RemotingException | MQBrokerException ofThisQueue) {
      return new Ends(min, max, max); // its own final read will fail, and no other
    }
  }

  private DeadOffsets source(ServingNode node, Layout.Queue queue) {
    return sources.computeIfAbsent(
        List.of(node, queue),
        _ ->
            new DeadOffsets(
                (at, maximum) -> wire.pull(node.address(), queue, at, maximum, REQUEST_MILLIS)));
  }

  private NodeRead readNode(
      ServingNode node, List<Layout.Queue> queues, UncertainEnds uncertainEnds, long deadline) {
    RecordedProcess process = recorder.newProcess();
    String reason = null;
    try {
      for (Layout.Queue queue : queues) {
        UncertainEnd uncertain = uncertainEnds.of(node.node(), queue.key());
        reason = reason == null && uncertain != null ? uncertain.reason() : reason;
        try {
          readQueue(process, node, queue, uncertain, deadline);
        } catch (RemotingException | MQBrokerException e) {
          log.warn("The final read of {} from {} ended early", queue, node, e);
          reason = "%s could not be read: %s".formatted(node.node(), Outcomes.text(e));
          // The check must know that this node was asked, and that its word is missing.
          process.invoke(endName, queue.key(), node.node(), null);
          process.fail(node.node(), null, reason);
        }
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      log.error("The final read of {} failed", node, e);
      if (process.isOpen()) {
        process.fail(node.node(), null, Outcomes.text(e));
      }
      return aborted(
          node, "The final read of %s failed: %s".formatted(node.node(), Outcomes.text(e)));
    }
    return new NodeRead(
        node.node(), reason == null ? ReadStatus.COMPLETE : ReadStatus.UNRECOVERED, reason);
  }

  /**
   * Reads one queue of one node.
   *
   * @param uncertain why the queue's end is not to be trusted; it is read all the same, but its
   *     {@code drain-end} is a {@code fail}, so that nothing is held to be missing on its word
   *     alone
   */
  private void readQueue(
      RecordedProcess process,
      ServingNode node,
      Layout.Queue queue,
      @Nullable UncertainEnd uncertain,
      long deadline)
      throws RemotingException, MQBrokerException, InterruptedException {
    QueueReader reader =
        new QueueReader(
            (at, maximum) -> retrying(deadline, () -> source(node, queue).pull(at, maximum)));
    TagReader byTag =
        new TagReader(
            (tag, at, maximum) ->
                retrying(
                    deadline,
                    () -> wire.pull(node.address(), queue, tag, at, maximum, REQUEST_MILLIS)));
    Ends ends = retrying(deadline, () -> endsOf(node, queue));
    long first = Math.max(ends.min(), marks == null ? 0 : marks.start(queue));
    long offset = first;
    long named = ends.named();
    long served = offset;
    BeginningWatch.FirstOffset beginning =
        () -> retrying(deadline, () -> wire.minOffset(node.address(), queue, REQUEST_MILLIS));
    while (true) {
      while (offset < named) {
        process.invoke(readName, queue.key(), node.node(), offset);
        List<MessageExt> found = new ArrayList<>();
        List<Long> skipped;
        try {
          offset = reader.read(found, offset, named, PAIRS_PER_OPERATION);
          skipped = source(node, queue).any() ? List.of() : byTag.skipped(found);
        } catch (RemotingException | MQBrokerException e) {
          process.fail(node.node(), null, Outcomes.text(e));
          throw e;
        }
        if (skipped.isEmpty()) {
          process.ok(node.node(), pairs(found, queue));
        } else {
          String offsets = skipped.stream().map(String::valueOf).collect(joining(" "));
          process.ok(node.node(), pairs(found, queue), LogOperations.SKIPPED_BY_TAG + offsets);
        }
        if (marks != null) {
          marks.read(queue, found);
        }
        long next = found.isEmpty() ? offset : found.getFirst().getQueueOffset();
        if (served == ends.min() && next > served) {
          beginnings.await(beginning, next);
        }
        served = found.isEmpty() ? served : found.getLast().getQueueOffset() + 1;
      }
      long now = retrying(deadline, () -> wire.maxOffset(node.address(), queue, REQUEST_MILLIS));
      if (now <= named) {
        // The beginning may have expired while it was read.
        first = Math.max(first, beginning.ask());
        List<Object> read = List.of(first, Math.max(first, served));
        process.invoke(endName, queue.key(), node.node(), List.of(first, named));
        if (uncertain == null) {
          process.ok(node.node(), read);
        } else {
          String error =
              (uncertain.endsShort() ? LogOperations.ENDS_SHORT : "") + uncertain.reason();
          process.fail(node.node(), read, error);
        }
        return;
      }
      named = now;
    }
  }

  /** Returns messages as a history has them: {@code [offset, value]} each. */
  static List<Object> pairs(List<MessageExt> messages, Layout.Queue queue) {
    return messages.stream()
        .<Object>map(one -> List.of(one.getQueueOffset(), WholeMessage.read(one, queue)))
        .toList();
  }

  private static NodeRead aborted(ServingNode node, String reason) {
    return new NodeRead(node.node(), ReadStatus.ABORTED, reason);
  }
}
