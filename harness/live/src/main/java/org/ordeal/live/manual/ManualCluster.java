package org.ordeal.live.manual;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Fault;
import org.ordeal.history.FaultTarget;
import org.ordeal.live.manual.ClusterState.ReadBack;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.program.ProgramTraffic;
import org.ordeal.verdict.program.ProgramCheck.FlowScope;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.QueueReading;

/** A cluster for manual tests: watched, and open to faults and messages. Thread-safe. */
public final class ManualCluster implements LiveView, AutoCloseable {

  private static final int MAX_PER_SECOND = 1_000;
  private static final int MAX_BURST = 1_000_000;
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);

  private final FaultCatalogue catalogue;
  private final ManualFaults faults;
  private final StateSampler sampler;
  private final RunningCluster cluster;
  private final ProgramTraffic programs;
  private volatile long sinceNanos;
  private final SendStatistics sent = new SendStatistics();
  private final PageClient traffic;

  private final String nameServer;

  /**
   * Starts to sample a cluster and to send to it.
   *
   * @param own where this process finds the cluster
   * @param nameServer where the user's clients find it
   * @param perSecond rate of the steady traffic, 0 for none
   * @param directory is emptied, and gets the operation log of the page's client
   * @throws IOException if that client cannot start
   */
  public ManualCluster(
      RunningCluster cluster,
      FaultCatalogue catalogue,
      String own,
      String nameServer,
      int perSecond,
      Path directory)
      throws IOException {
    sent.perSecond = perSecond;

    this.catalogue = catalogue;
    this.nameServer = nameServer;
    this.faults = new ManualFaults(cluster, catalogue);
    this.sampler = new StateSampler(cluster, faults::progress, sent);
    this.cluster = cluster;
    this.programs =
        new ProgramTraffic(cluster, directory.resolveSibling(QueueReading.DIRECTORY), false);
    this.traffic = new PageClient(cluster, own, directory, sent);
  }

  @Override
  public ClusterState state() {
    return sampler.state(nameServer);
  }

  @Override
  public List<FaultChoice> faults() {
    return catalogue.faults().stream().map(this::choice).toList();
  }

  private FaultChoice choice(Fault fault) {
    return new FaultChoice(
        fault.name(),
        fault.description(),
        fault.targets().stream().map(FaultTarget::toString).toList(),
        fault.attributes(),
        faults.refusal(fault, Map.of()).orElse(null));
  }

  @Override
  public String inject(String fault) throws InterruptedException {
    return faults.inject(fault);
  }

  @Override
  public String heal(@Nullable Integer number) throws InterruptedException {
    return faults.heal(number);
  }

  @Override
  public String send(int count) throws InterruptedException {
    if (count < 1 || count > MAX_BURST) {
      throw new UsageException(
          "Between 1 and %,d messages can be sent at once, not %,d.".formatted(MAX_BURST, count));
    }
    long begun = System.nanoTime();
    long acknowledged = traffic.burst(count).acknowledged();
    String message =
        "Sent %,d messages in %.1f s: %,d acknowledged, %,d not."
            .formatted(
                count, (System.nanoTime() - begun) / 1e9, acknowledged, count - acknowledged);
    return acknowledged == count
        ? message
        : message + " The last reason: " + sent.lastFailure + ".";
  }

  @Override
  public String read() throws InterruptedException {
    try {
      Map<String, String> leaders =
          RunClock.startingNow()
              .poll(
                  ELECTION_TIMEOUT,
                  sampler::leaders,
                  found -> found.size() >= cluster.groups().size());
      ReadBack read = traffic.read(leaders);
      sent.lastRead = read;
      ProgramResult own = check(FlowScope.ALL, ProgramTraffic.SHORT_WAIT);
      if (own.flows().isEmpty() && !own.lasts()) {
        return read.describe();
      }
      sent.lastRead = read.with(own);
      String cause =
          own.missing() == 0 || faults.progress().isEmpty() ? "" : "\n" + faults.guarantee();
      return "Ordeal's own messages: %s\n%s%s"
          .formatted(read.describe(), String.join("\n", own.lines()), cause);
    } catch (IOException e) {
      throw new EnvironmentException("The messages could not be checked: " + e.getMessage(), e);
    }
  }

  @Override
  public List<Stored> messages(String topic) throws InterruptedException {
    return programs.masters.read(topic::equals, (_, message) -> new Stored(message.getBody()));
  }

  @Override
  public ProgramResult check(String topic, String group) throws InterruptedException {
    // A broker keeps a dead member for up to 130 s, and a rebalance follows within 20 s.
    return check(new FlowScope(topic::equals, group::equals), Duration.ofSeconds(150));
  }

  private ProgramResult check(FlowScope scope, Duration timeout) throws InterruptedException {
    try {
      return programs
          .settle(
              QueueReading.startingAt(sinceNanos),
              faults.spans(sinceNanos),
              scope,
              timeout,
              Optional::empty)
          .result();
    } catch (IOException e) {
      throw new EnvironmentException("The traffic could not be read: " + e.getMessage(), e);
    }
  }

  @Override
  public String reset() {
    sinceNanos = cluster.nanos();
    return "The messages and faults so far are not checked any more.";
  }

  @Override
  public String awaitLeaders() throws InterruptedException {
    traffic.awaitAcknowledgements();
    return "Every group has a leader that takes messages.";
  }

  @Override
  public String createTopic(String topic, int queues, String attributes)
      throws InterruptedException {
    if (queues < 1 || TopicValidator.isTopicOrGroupIllegal(topic) || topic.isEmpty()) {
      throw new UsageException(
          "A topic needs a name of letters, digits, - and _, and at least 1 queue; '%s' with %d is none."
              .formatted(topic, queues));
    }
    traffic.awaitAcknowledgements();
    programs.masters.create(topic, queues, attributes, true);
    return "The topic %s has %d queues in each group.".formatted(topic, queues);
  }

  @Override
  public String rate(int perSecond) throws InterruptedException {
    if (perSecond < 0 || perSecond > MAX_PER_SECOND) {
      throw new UsageException(
          "The steady traffic can have 0 to %,d messages a second, not %,d."
              .formatted(MAX_PER_SECOND, perSecond));
    }
    sent.perSecond = perSecond;
    traffic.applyRate();
    return perSecond == 0
        ? "The steady traffic has stopped."
        : "The steady traffic is %,d messages a second.".formatted(perSecond);
  }

  @Override
  public void close() {
    traffic.close();
    sampler.close();
    programs.close();
  }
}
