package org.ordeal.conformance;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireConnection.Incoming;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.conformance.Brokers.SharedStep;
import org.ordeal.conformance.Observation.Reaction;
import org.ordeal.conformance.RequestTemplates.BodyKind;
import org.ordeal.conformance.RequestTemplates.Receiver;
import org.ordeal.conformance.RequestTemplates.Template;
import org.ordeal.conformance.RequestWriter.WireRequest;
import org.ordeal.conformance.Step.AnswerTiming;
import org.ordeal.conformance.Transcript.StepResult;
import org.ordeal.conformance.Transcript.Timing;
import org.ordeal.faults.FaultException;
import org.ordeal.reports.ConformanceReport.Difference;

/**
 * Runs one case: sends its requests in order and keeps what came back. Not thread-safe; several
 * cases run at once, each in a thread of its own.
 *
 * <p>Beside the request templates, a step can be
 *
 * <ul>
 *   <li>{@code answer}: the answer to an earlier step with {@code begin}; of several, the longest
 *       that is left
 *   <li>{@code request}: a request that the broker sends to this client: the next one, or the next
 *       with a {@code code}
 *   <li>{@code disconnect}: closes the client's connection to the broker, or {@code to} the
 *       NameServer
 *   <li>{@code frame}: any bytes in place of a request
 *   <li>{@code mqadmin}: a command line of Apache's tool
 *   <li>{@code restart}, {@code expire}: a {@link SharedStep}, which closes all connections
 *   <li>{@code race}: repeats the steps after it {@code for} some milliseconds, or until their
 *       answers change. They count {@code $round}; the first and the last round are compared
 *   <li>{@code sequence}: requests that are generated from a {@code seed}, see {@link SequenceRun}
 * </ul>
 *
 * <p>The client {@code follower} asks a follower, if there is one.
 */
final class CaseRun implements AutoCloseable {

  private static final Seen DONE = Seen.success("", BodyKind.NONE);

  /** Time for which a slow client reads nothing. */
  private static final Duration UNREAD = Duration.ofSeconds(8);

  /** Bound of the waits of a case that differs anyway. */
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

  /** Longest head start of a request in a race: about the time in which a broker serves it. */
  private static final long HEAD_START_NANOS = 400_000;

  /** An unsupported request code: every server answers it at once. */
  private static final int UNSERVED = 9_999;

  /** Answer of a broker that is too busy. */
  private static final String BUSY = "2";

  private static final Set<String> SENDS = Set.of("send", "sendLong", "sendBatch");

  /** Properties of messages that are not delivered at once. */
  private static final Pattern HELD_BACK = Pattern.compile("TRAN_MSG|DELAY|TIMER_|sysFlag=4");

  private static final long VISIBLE_MILLIS = 5;

  private static final long REPEAT_MILLIS = 50;

  /** Pause between the requests of a step with {@code repeatFor}. */
  private static final long RENEW_MILLIS = 250;

  /** Time allowed for a server to suspend a request; the protocol does not signal that moment. */
  private static final long HOLD_MILLIS = 250;

  private final ConformanceCase conformanceCase;
  private final Brokers brokers;
  private final PassNames names;
  private final Tools tools;
  private Duration timeout;
  private final RequestWriter writer;
  private final Map<String, WireConnection> connections = new HashMap<>();
  private final Map<String, OpenRequest> pending = new HashMap<>();
  private final AtomicInteger opaque = new AtomicInteger();

  private final Map<String, Seen> arrived = new HashMap<>();
  private boolean racing;

  /** A request whose answer has not been taken yet. */
  private record OpenRequest(WireConnection connection, int opaque, BodyKind kind) {
    Seen await(Duration answerTimeout) throws InterruptedException {
      return new Seen(Observation.of(connection.answer(opaque, answerTimeout)), kind);
    }
  }

  private record Seen(Observation observation, BodyKind kind) {
    /** Returns the result of a step that is no request, and has printed a text. */
    static Seen success(String printed, BodyKind kind) {
      WireCommand answer = WireCommand.success(printed.getBytes(StandardCharsets.UTF_8));
      return new Seen(new Observation(Reaction.ANSWERED, answer), kind);
    }

    int bodyBytes() {
      return observation.command().map(answer -> answer.body().length).orElse(-1);
    }
  }

  /** Runs command lines of {@code mqadmin}. */
  interface Tools {
    /** Returns what the command printed. */
    String run(String commandLine) throws InterruptedException;
  }

  /**
   * A run of a case.
   *
   * @param timeout limit on every wait
   */
  CaseRun(
      ConformanceCase conformanceCase,
      Brokers brokers,
      PassNames names,
      Tools tools,
      Duration timeout) {
    this.conformanceCase = conformanceCase;

    this.brokers = brokers;
    this.names = names;
    this.tools = tools;
    this.timeout = timeout;
    this.writer = new RequestWriter(names);
  }

  Transcript run() throws InterruptedException {
    long begun = System.nanoTime();
    List<StepResult> entries = new ArrayList<>();
    String problem = "";
    try {
      for (Step step : conformanceCase.given()) {
        StepResult entry = timed(step, entries.size(), begun);
        if (!entry.succeeded()) {
          problem =
              "The set-up failed: %s was answered %s."
                  .formatted(step.call(), entry.values(UnaryOperator.identity()));
          break;
        }
      }
      if (problem.isEmpty()) {
        takeAll(conformanceCase.steps(), entries);
      }
    } catch (IOException e) {
      problem = "%s cannot be reached: %s.".formatted(brokers.target().broker(), e);
    } catch (FaultException e) {
      problem = String.valueOf(e.getMessage());
    }
    return new Transcript(
        conformanceCase, names, entries, problem, (System.nanoTime() - begun) / 1e9, Restart.STOP);
  }

  private void takeAll(List<Step> steps, List<StepResult> entries)
      throws FaultException, IOException, InterruptedException {
    long first = System.nanoTime();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (step.call().equals("race")) {
        race(
            steps.subList(i + 1, steps.size()),
            Long.parseLong(text(step.arguments(), "for")),
            entries);
        return;
      }
      entries.add(timed(step, entries.size(), first));
      if (entries.getLast().mistimed()) {
        timeout = AFTER_FAILURE;
      }
    }
  }

  private void race(List<Step> steps, long millis, List<StepResult> entries)
      throws FaultException, IOException, InterruptedException {
    racing = true;
    List<StepResult> first = round(steps, 0);
    long deadline = System.nanoTime() + millis * 1_000_000;
    List<StepResult> last = first;
    for (int round = 1;
        System.nanoTime() < deadline && values(last).equals(values(first));
        round++) {
      last = round(steps, round);
    }
    entries.addAll(first);
    entries.addAll(last);
  }

  private List<StepResult> round(List<Step> steps, int round)
      throws FaultException, IOException, InterruptedException {
    List<StepResult> entries = new ArrayList<>();
    names.set("round", Integer.toString(round));
    takeAll(steps, entries);
    return entries;
  }

  private static List<Map<String, String>> values(List<StepResult> entries) {
    return entries.stream().map(entry -> entry.values(UnaryOperator.identity())).toList();
  }

  private StepResult timed(Step step, int number, long firstStepNanos)
      throws FaultException, IOException, InterruptedException {
    long begun = System.nanoTime();
    StepResult entry = take(step, number);
    AnswerTiming window = step.options().window();
    for (int i = 1; i < window.times() && entry.succeeded(); i++) {
      entry = take(step, number);
    }
    while (System.nanoTime() - begun < window.repeatMillis() * 1_000_000L) {
      Thread.sleep(RENEW_MILLIS);
      entry = take(step, number);
    }
    long ended = System.nanoTime();
    if (ended - firstStepNanos < window.notBeforeMillis() * 1_000_000L) {
      return entry.came(Timing.TOO_EARLY);
    }
    boolean late = ended - begun > window.withinMillis() * 1_000_000L;
    return late && entry.timing() == Timing.IN_TIME ? entry.came(Timing.TOO_LATE) : entry;
  }

  private StepResult take(Step step, int number)
      throws FaultException, IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      names.begin(number);
      Seen seen = once(step);
      StepResult entry =
          new StepResult(
              step,
              seen.observation(),
              seen.kind(),
              names.resolve(step.options().about()),
              Timing.IN_TIME);
      Map<String, String> values = entry.values(UnaryOperator.identity());
      Map<String, String> all =
          AnswerView.of(seen.observation(), seen.kind(), entry.about(), UnaryOperator.identity());
      boolean held =
          step.options().until().entrySet().stream()
              .allMatch(
                  wanted ->
                      names
                          .resolve(wanted.getValue())
                          .equals(all.getOrDefault(wanted.getKey(), Difference.ABSENT)));
      // A held request cannot be sent again from here: the whole case is tried again.
      boolean repeatable =
          !step.call().equals("answer") && seen.observation().outcome() != Reaction.CLOSED;
      if (repeatable && BUSY.equals(values.get("code")) && System.nanoTime() < deadline) {
        // The broker has not processed the request, and asks for a retry.
        Thread.sleep(REPEAT_MILLIS);
        continue;
      }
      // A request that is repeated may refer to its own last answer.
      names.remember(step.options().label(), all);
      if (held || !repeatable || System.nanoTime() > deadline) {
        awaitVisible(step, all, deadline);
        return held ? entry : entry.came(Timing.NEVER);
      }
      Thread.sleep(REPEAT_MILLIS);
    }
  }

  /**
   * Waits until a message that was sent can be consumed: brokers may acknowledge it earlier.
   * Messages that come later, or perhaps never, are not awaited.
   */
  private void awaitVisible(Step step, Map<String, String> answer, long deadline)
      throws FaultException, IOException, InterruptedException {
    long offset = number(answer, "fields.queueOffset");
    boolean sent =
        SENDS.contains(step.call())
            && "0".equals(answer.get("code"))
            && offset >= 0
            && answer.containsKey("fields.queueId");
    if (!sent || HELD_BACK.matcher(String.valueOf(step.arguments())).find()) {
      return;
    }
    long end =
        offset + answer.keySet().stream().filter(path -> path.startsWith("fields.msgId")).count();
    Map<String, Object> queue = new LinkedHashMap<>(Map.of("queue", answer.get("fields.queueId")));
    if (step.arguments().containsKey("topic")) {
      queue.put("topic", step.arguments().get("topic"));
    }
    Step question = new Step("maxOffset", queue, step.options());
    while (System.nanoTime() < deadline) {
      Map<String, String> now =
          AnswerView.of(once(question).observation(), BodyKind.NONE, "", UnaryOperator.identity());
      if (number(now, "fields.offset") >= end) {
        return;
      }
      Thread.sleep(VISIBLE_MILLIS);
    }
  }

  /** Returns a number of an answer, or -1 if it has none; the comparison reports that. */
  private static long number(Map<String, String> answer, String path) {
    String value = answer.getOrDefault(path, "");
    return value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
  }

  private Seen once(Step step) throws FaultException, IOException, InterruptedException {
    Map<String, Object> arguments = step.arguments();
    return switch (step.call()) {
      case "answer" ->
          answer(
              arguments.get("of") instanceof List<?> labels
                  ? labels
                  : List.of(text(arguments, "of")));
      case "restart", "expire" -> {
        close();
        brokers.await(SharedStep.of(step).orElseThrow());
        yield DONE;
      }
      case "sequence" -> {
        new SequenceRun((AreaCluster) brokers, names, timeout)
            .run(Long.parseLong(names.resolve(text(arguments, "seed"))));
        yield DONE;
      }
      case "request" -> pushed(step);
      case "disconnect" -> {
        connection(step, Receiver.in(arguments)).close();
        connections.remove(step.options().client() + "/" + Receiver.in(arguments));
        yield DONE;
      }
      case "frame" -> frame(step);
      case "mqadmin" ->
          Seen.success(tools.run(names.resolve(text(arguments, "text"))), BodyKind.TEXT);
      default -> ask(step, RequestTemplates.named(step.call()));
    };
  }

  /** Any of several requests may win a race, so their answers are taken by length. */
  private Seen answer(List<?> labels) throws InterruptedException {
    for (Object label : labels) {
      OpenRequest begun = pending.remove(label.toString());
      if (begun != null) {
        arrived.put(label.toString(), begun.await(timeout));
      }
    }
    var longest =
        arrived.entrySet().stream()
            .filter(each -> labels.contains(each.getKey()))
            .max(Comparator.comparingInt(each -> each.getValue().bodyBytes()))
            .orElseThrow(() -> new IllegalArgumentException("No step began " + labels + "."));
    return Objects.requireNonNull(arrived.remove(longest.getKey()));
  }

  private Seen ask(Step step, Template template) throws IOException, InterruptedException {
    if (step.options().window().unread() > 0) {
      return askUnread(step, template);
    }
    int number = opaque.incrementAndGet();
    WireRequest request = writer.request(template, step.arguments(), number);
    WireConnection connection = connection(step, template.to());
    connection.send(request.frame());
    if (request.oneWay()) {
      return new Seen(fenced(connection, number), template.answer());
    }
    if (step.options().begin()) {
      long headStart = ThreadLocalRandom.current().nextLong(-HEAD_START_NANOS, HEAD_START_NANOS);
      Thread.sleep(
          racing ? Duration.ofNanos(Math.max(0, headStart)) : Duration.ofMillis(HOLD_MILLIS));
      pending.put(step.options().label(), new OpenRequest(connection, number, template.answer()));
      return new Seen(new Observation(Reaction.BEGUN, null), template.answer());
    }
    return new OpenRequest(connection, number, template.answer()).await(timeout);
  }

  private Seen askUnread(Step step, Template template) throws IOException {
    WireConnection connection = connection(step, template.to());

    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (int i = 0; i < step.options().window().unread(); i++) {
      frames.writeBytes(
          writer.request(template, step.arguments(), opaque.incrementAndGet()).frame());
    }
    connection.pauseReading(UNREAD);
    connection.send(frames.toByteArray());
    return DONE;
  }

  /** Sends a second request as a fence: its answer shows that the first request gets no answer. */
  private Observation fenced(WireConnection connection, int number) throws InterruptedException {
    int fence = opaque.incrementAndGet();
    connection.send(plainFrame(UNSERVED, fence, 0, new byte[0]));
    Incoming behind = connection.answer(fence, timeout);
    // A server may refuse the fence at once, and answer the other request from a worker thread.
    Incoming answer = connection.answer(number, Duration.ofMillis(HOLD_MILLIS));
    if (answer.command().isPresent() || behind.command().isEmpty()) {
      return Observation.of(answer);
    }
    return new Observation(Reaction.IGNORED, null);
  }

  private Seen pushed(Step step) throws IOException, InterruptedException {
    WireConnection connection = connection(step, Receiver.BROKER);
    int code = (Integer) step.arguments().getOrDefault("code", 0);
    Observation observation = Observation.of(connection.request(code, timeout));
    WireCommand request = observation.answer();
    if (request != null && step.arguments().containsKey("reply")) {
      Map<String, Object> reply = CaseFiles.map(step.arguments().get("reply"));
      byte[] body = writer.bytes(reply.getOrDefault("body", ""));
      connection.send(
          plainFrame((Integer) reply.getOrDefault("code", 0), request.opaque(), 1, body));
    }
    return new Seen(
        observation, BodyKind.named(step.arguments().getOrDefault("body", BodyKind.JSON)));
  }

  private static byte[] plainFrame(int code, int opaque, int flag, byte[] body) {
    return WireFormat.frame(WireFormat.header(code, opaque, flag, Map.of()), body, false);
  }

  private Seen frame(Step step) throws IOException, InterruptedException {
    Map<String, Object> arguments = step.arguments();
    int number = opaque.incrementAndGet();
    names.set("opaque", Integer.toString(number));
    byte[] header = writer.bytes(arguments.getOrDefault("header", ""));
    byte[] body = writer.bytes(arguments.getOrDefault("body", ""));
    int length = (Integer) arguments.getOrDefault("length", 4 + header.length + body.length);
    int format = (Integer) arguments.getOrDefault("format", 0);
    int headerLength = (Integer) arguments.getOrDefault("headerLength", header.length);
    WireConnection connection = connection(step, Receiver.in(arguments));
    connection.send(WireFormat.frame(length, format << 24 | headerLength, header, body));
    if (step.options().begin()) {
      Thread.sleep(HOLD_MILLIS);
      return DONE;
    }
    return new Seen(fenced(connection, number), BodyKind.NONE);
  }

  private WireConnection connection(Step step, Receiver to) throws IOException {
    String name = step.options().client() + "/" + to;
    WireConnection connection = connections.get(name);
    if (connection == null) {
      Target target = brokers.target();
      InetSocketAddress broker =
          step.options().client().equals("follower") ? brokers.follower() : target.broker();
      connection =
          new WireConnection(to == Receiver.BROKER ? broker : target.nameServer(), timeout);
      connections.put(name, connection);
    }
    return connection;
  }

  private static String text(Map<String, Object> arguments, String name) {
    return String.valueOf(arguments.getOrDefault(name, ""));
  }

  @Override
  public void close() {
    connections.values().forEach(WireConnection::close);
    connections.clear();
  }
}
