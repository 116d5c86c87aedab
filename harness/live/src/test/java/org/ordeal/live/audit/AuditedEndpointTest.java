package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.live.audit.AuditRequest.ClusterAddress;
import org.ordeal.live.audit.AuditedEndpoint.EndpointClient;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.SimulatedClock;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.application.ClientLibrary;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.RunningLoad;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;
import org.ordeal.workloads.recorder.Tally;

class AuditedEndpointTest {

  @TempDir private Path store;

  private final Service service = new Service();

  private RunOutcome audit() {
    AuditRequest request =
        new AuditRequest(
            List.of("ordeal", "audit"),
            new ClusterAddress(List.of(), null, false, null),
            new AuditLoad("t", "g", Duration.ofMillis(600), 400, Duration.ofMinutes(1)),
            new AuditRequest.Breaker(null, null),
            Requirement.DOCUMENTED,
            store);
    Audit audit = new Audit(request, Progress.silent(), new Interruption(), new SimulatedClock());
    return audit.execute(new AuditedEndpoint(audit, "proxy:8081", service));
  }

  private Results assertVerdict(Verdict verdict) {
    Results results = audit().results();
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    return results;
  }

  @Test
  void shouldPassIfAllMessagesComeAfterADisturbance() throws IOException {
    service.refused = 400; // most of all sends
    RunOutcome outcome = audit();
    assertThat(outcome.results().verdict()).as(outcome.results().reason()).isEqualTo(Verdict.PASS);
    assertThat(Files.readString(outcome.directory().file("report.html")))
        .contains("unknown topology");
    assertThatThrownBy(() -> AuditLedger.open(outcome.directory()))
        .hasMessageContaining("cannot be resumed");
  }

  @Test
  void shouldFailIfOneNeverComes() {
    service.lost = 7;
    assertThat(assertVerdict(Verdict.FAIL).messages().lost()).isOne();
  }

  @Test
  void shouldNotCallItLostWhileAGroupIsDown() {
    service.lost = 7;
    service.groupDown = true;
    assertThat(assertVerdict(Verdict.UNKNOWN).reason()).contains("g1 serve no messages");
  }

  @Test
  void shouldNotTakeThrottlingForAFault() {
    service.refused = 5;
    service.refusal = "42900 too many requests";
    assertThat(assertVerdict(Verdict.UNKNOWN).reason()).contains("throttling");
  }

  @Test
  void shouldNotCallItLostWhileReceivingFails() {
    service.refused = 5;
    service.unreadable = true;
    assertThat(assertVerdict(Verdict.UNKNOWN).reason()).contains("no route");
  }

  @Test
  void shouldNotPassIfSendsNeverSucceedAgain() {
    service.downFrom = 45;
    assertThat(audit().results().inconclusive())
        .extracting(InconclusiveReason::kind)
        .contains(InconclusiveReason.Kind.NOT_SERVING);
  }

  @Test
  void shouldProveNothingWithoutADisturbance() {
    assertThat(assertVerdict(Verdict.UNKNOWN).reason()).contains("No send failed");
  }

  @Test
  void shouldNotCreditTheCommandWithEarlierFailuresOrIfItFailed() {
    assertThat(AuditedEndpoint.whyNoFault(3, 2, "")).isEmpty();
    assertThat(AuditedEndpoint.whyNoFault(2, 2, "").orElseThrow()).contains("--during");
    assertThat(AuditedEndpoint.whyNoFault(3, 2, "Exit 1.")).contains("Exit 1.");
  }

  @Test
  void shouldSayWhyNoMessageGoesThrough() {
    service.closed = true;
    assertThatThrownBy(this::audit)
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("40100 no account");
  }

  /** One queue in memory. Sends are numbered from 1, without the probes. */
  private static final class Service implements ClientLibrary, EndpointClient {
    private final BlockingQueue<Popped> queue = new LinkedBlockingQueue<>();
    private final AtomicLong sends = new AtomicLong();
    long refused = -1;
    long lost = -1;
    boolean unreadable;
    boolean closed;
    boolean groupDown;
    long downFrom = Long.MAX_VALUE;
    String refusal = "40100 no account";

    @Override
    public ClientLibrary open(Layout layout, Path directory) {
      return this;
    }

    /** Sends 30 messages each time that the audit asks, in place of a pace in real time. */
    @Override
    public RunningLoad start(Recorder recorder, Request.Load load, MarkedSends traffic) {
      Tally tally = new Tally();
      RecordedProcess process = recorder.newProcess(tally);
      return new RunningLoad() {
        @Override
        public LoadProgress progress() throws InterruptedException {
          for (int i = 0; i < 30; i++) {
            traffic.next().step().run(process);
          }
          return stop(0);
        }

        @Override
        public LoadProgress stop(long graceMillis) {
          return tally.progress(true, 0, 0);
        }
      };
    }

    @Override
    public Sent send(Layout.Queue to, List<WholeMessage> messages) {
      String value = messages.getFirst().value();
      long number = value.contains("probe") ? 0 : sends.incrementAndGet();
      if (closed || number >= downFrom || (number > 0 && number <= refused)) {
        return new Sent(new SendOutcome(Certainty.FAILED, refusal), null, null);
      }
      if (number != lost) {
        queue.add(
            new Stored(
                new Received("t", "t", -1, value, 0),
                groupDown && sends.get() > 0 ? "g0" : "g" + (value.hashCode() & 1)));
      }
      return new Sent(new SendOutcome(Certainty.ACKNOWLEDGED, "OK"), number, null);
    }

    @Override
    public List<Popped> pop(Subscription all, String topic, String brokers, long hiddenMillis)
        throws IOException {
      if (unreadable && sends.get() > 0) {
        throw new IOException("no route");
      }
      List<Popped> some = new ArrayList<>();
      queue.drainTo(some, 16);
      return some;
    }

    @Override
    public Sent sendLater(Layout.Queue to, WholeMessage message, long millis, int level) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SendOutcome transact(String topic, WholeMessage message, Supplier<LocalDecision> local) {
      throw new UnsupportedOperationException();
    }

    @Override
    public AutoCloseable join(Subscription all, String client, Predicate<Received> listener) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private record Stored(ClientLibrary.Received message, String brokers)
      implements ClientLibrary.Popped {
    @Override
    public @Nullable String node() {
      return null;
    }

    @Override
    public void acknowledge() {}

    @Override
    public void hide(long millis) {}
  }
}
