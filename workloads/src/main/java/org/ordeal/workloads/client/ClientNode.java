package org.ordeal.workloads.client;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.apache.rocketmq.client.exception.MQClientException;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.workloads.client.ClientProgram.Traffic;
import org.ordeal.workloads.control.ClientControl;
import org.ordeal.workloads.control.ControlServer;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.Request.RoundRead;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/** A running client node: one operation log, one control port, at most one load at a time. */
public final class ClientNode implements AutoCloseable {

  /** Finds the client's part of a workload by the workload's name. */
  public interface Programs {

    /**
     * Makes the program of a workload.
     *
     * @throws IllegalArgumentException if no workload has this name
     */
    ClientProgram program(String workload, ClientEnvironment environment);
  }

  private static final String WARM_UP = "";
  private static final long POLL_MILLIS = 3_000;

  private final ClientConfig config;
  private final Programs programs;
  private final Recorder recorder;
  private final BrokerWire wire;
  private final Leaders leaders;
  private final Sender sender;
  private final TopicSetup topics;
  private final ReadMarks marks = new ReadMarks();
  private final CountDownLatch shutdown = new CountDownLatch(1);

  /** Null for a node inside the harness's own process. */
  private @Nullable ControlServer server;

  /** By the name of the workload, or {@link #WARM_UP}. */
  private final Map<String, ClientProgram> running = new ConcurrentHashMap<>();

  private @Nullable LoadGenerator load;

  /** The recorder of a warm-up that is under way. */
  private @Nullable Recorder warmUp;

  private @Nullable Readers following;

  private ClientNode(
      ClientConfig config, Programs programs, ClusterAccess access, Recorder recorder)
      throws IOException, MQClientException {
    this.config = config;
    this.programs = programs;
    this.recorder = recorder;
    this.wire = new BrokerWire(access, new GarbledAnswerLog(recorder));
    this.leaders = new Leaders(wire, config.nameServers());
    this.sender = new Sender(config.name(), config.nameServers(), access, wire.hook());
    this.topics = new TopicSetup(wire, config.nameServers(), leaders, sender, access);
  }

  /** Opens the operation log and the control port, and writes {@code control.address}. */
  public static ClientNode start(ClientConfig config, Programs programs) throws IOException {
    Path directory = Path.of(config.directory());
    ClientNode node = embedded(config, programs, ClusterAccess.ofNode());
    node.server = ControlServer.listen(config.controlAddress(), node::handle);
    // Whoever polls for the file must never read half of it.
    TextFiles.write(directory.resolve(ClientControl.CONTROL_FILE), node.server.address() + "\n");
    return node;
  }

  /** Opens a node without a control port: it gets its requests through {@link #handle}. */
  public static ClientNode embedded(ClientConfig config, Programs programs, ClusterAccess access)
      throws IOException {
    Recorder recorder =
        Recorder.open(
            Path.of(config.directory()),
            config.firstProcess(),
            config.firstWarmUpProcess(),
            config.originNanos());
    try {
      return new ClientNode(config, programs, access, recorder);
    } catch (MQClientException e) {
      throw new IOException("The Apache client of %s did not start.".formatted(config.name()), e);
    }
  }

  /** Returns the node's operation log and connections, which end with the node. */
  public ClientEnvironment environment() {
    return new ClientEnvironment(config, recorder, sender, wire, leaders);
  }

  /** Blocks until the harness has asked this node to shut down. */
  public void awaitShutdown() throws InterruptedException {
    shutdown.await();
  }

  /** Carries out one request, as if it had come over the control connection. */
  public Reply handle(Request request) {
    try {
      Reply reply = new Reply.Done();
      switch (request) {
        case Request.Hello() -> {}
        case Request.CreateTopics setup -> {
          ClientProgram program = program(setup.workload());

          topics.create(setup.layout(), program.consumerGroups(), setup.timeoutMillis());
          program.setUp(setup);
        }
        case Request.Probe probe ->
            reply = topics.probe(probe.groups(), Duration.ofMillis(probe.timeoutMillis()));
        case Request.Load wanted -> startLoad(wanted);
        case Request.WarmUp warmUp -> startWarmUp(warmUp.load());
        case Request.GetProgress() -> reply = running().progress();
        case Request.Stop stop -> reply = stopLoad(stop.graceMillis());
        case Request.Hold hold -> running().hold(hold.held());
        case Request.SetRate rate -> running().setRate(rate.perSecond());
        case Request.Sweep() -> running().sweep();
        case RoundRead roundRead ->
            reply =
                new FinalReader(wire, recorder, topics, marks.next(roundRead.old()))
                    .finalRead(roundRead.finalRead());
        case Request.BeforeHold before -> program(HoldTrial.NAME).beforeHold(before);
        case Request.DuringHold during -> program(HoldTrial.NAME).duringHold(during);
        case Request.Follow follow -> follow(follow.layout());
        case FinalRead finalRead -> {
          endFollowing();
          program(finalRead.workload()).settle(finalRead);
          reply = new FinalReader(wire, recorder, topics, null).finalRead(finalRead);
        }
        case Request.Inspect inspect -> reply = inspect(inspect);
        case Request.EndLoad() -> {
          endLoad();
          running.values().forEach(ClientProgram::close);
          running.clear();
        }
        case Request.Shutdown() -> shutdown.countDown();
      }
      return reply;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Reply.Failed("Interrupted while it carried out " + request + ".");
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      return new Reply.Failed(String.valueOf(e.getMessage()));
    }
  }

  private Reply inspect(Request.Inspect request) throws InterruptedException {
    try (BrokerWire fresh = wire.withNewConnections()) {
      Inspector inspector =
          new Inspector(fresh, recorder.newProcess(), request.cluster(), System.nanoTime());
      if (request.parts().contains(Request.Inspect.Part.MESSAGES)) {
        inspector.messages();
      }
      for (Request.Inspect.Part part : request.parts()) {
        new IdleState(fresh, recorder.newProcess(), request.cluster()).record(part);
      }
      boolean routes = request.parts().contains(Request.Inspect.Part.ROUTES);
      return inspector.routes(routes ? config.nameServers() : List.of());
    }
  }

  private synchronized void endLoad() throws InterruptedException {
    if (load != null) {
      load.end();
      load = null;
    }
  }

  private synchronized void follow(Layout layout) {
    Operations operations = new Operations(environment(), MessageSizes.exactly(1), POLL_MILLIS);
    following =
        Readers.ofQueues(recorder, layout.queues(), queue -> QueueFollower.of(operations, queue));
  }

  private synchronized void endFollowing() {
    if (following != null) {
      following.close();
      following = null;
      RecordedProcess process = recorder.newProcess();
      process.invoke(DeliveryOperations.SETTLE, null, null, null);
      process.ok(null, null);
    }
  }

  private ClientProgram program(String workload) {
    return running.computeIfAbsent(workload, _ -> program(workload, recorder));
  }

  private ClientProgram program(String workload, Recorder to) {
    return programs.program(workload, new ClientEnvironment(config, to, sender, wire, leaders));
  }

  private synchronized void startLoad(Request.Load wanted) throws Exception {
    endLoad();
    if (wanted.options().get(Request.Load.LONG_TIMEOUT) instanceof Number millis) {
      sender.addLongTimeout(millis.longValue());
    }
    load = LoadGenerator.start(recorder, wanted, traffic(wanted, program(wanted.workload())));
  }

  private Traffic traffic(Request.Load wanted, ClientProgram program) throws Exception {
    SplittableRandom random = new SplittableRandom(wanted.seed() * 31 + config.name().hashCode());
    return program.traffic(wanted, random);
  }

  /** Records as a load does, since that is a part of its cost, but to a directory of its own. */
  private synchronized void startWarmUp(Request.Load wanted) throws Exception {
    endLoad();
    Recorder apart =
        Recorder.open(
            Path.of(config.directory(), "warm-up"),
            config.firstWarmUpProcess(),
            config.endProcess(),
            config.originNanos());
    warmUp = apart;
    ClientProgram program = program(wanted.workload(), apart);
    running.put(WARM_UP, program);
    load = LoadGenerator.startWarmUp(apart, wanted, traffic(wanted, program));
  }

  private Reply stopLoad(long graceMillis) throws InterruptedException, IOException {
    LoadProgress progress = running().stop(graceMillis);
    endWarmUp();
    return progress;
  }

  /** Lets the consumers of a warm-up leave their groups before the load begins. */
  private synchronized void endWarmUp() throws InterruptedException, IOException {
    Recorder apart = warmUp;
    if (apart == null || load == null) {
      return;
    }
    endLoad();
    warmUp = null;
    Objects.requireNonNull(running.remove(WARM_UP)).close();
    apart.discard();
  }

  private synchronized LoadGenerator running() {
    if (load == null) {
      throw new IllegalStateException("no load was ever started on " + config.name());
    }
    return load;
  }

  @Override
  public void close() throws IOException {
    if (server != null) {
      server.close();
    }
    LoadGenerator last = load;
    if (last != null) {
      try {
        last.end();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    running.values().forEach(ClientProgram::close);
    leaders.close();
    sender.close();
    wire.close();
    recorder.close();
  }
}
