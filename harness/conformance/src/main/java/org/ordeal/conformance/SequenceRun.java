package org.ordeal.conformance;

import static org.apache.rocketmq.remoting.protocol.RequestCode.CHECK_TRANSACTION_STATE;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireConnection.Incoming;
import org.ordeal.conformance.Brokers.SharedStep;
import org.ordeal.conformance.RequestTemplates.BodyKind;
import org.ordeal.conformance.RequestTemplates.Receiver;
import org.ordeal.conformance.RequestTemplates.Template;
import org.ordeal.conformance.sequence.Contradiction;
import org.ordeal.conformance.sequence.Response;
import org.ordeal.conformance.sequence.Sequence;
import org.ordeal.conformance.sequence.Transport;
import org.ordeal.faults.FaultException;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.EnvironmentException;

/**
 * The step {@code sequence}: runs a {@link Sequence} in the cluster of its area. Not thread-safe.
 */
final class SequenceRun implements Transport {

  private final AreaCluster cluster;
  private final PassNames names;
  private final Duration timeout;
  private final Map<String, WireConnection> connections = new HashMap<>();
  private Target target;
  private int opaque;

  SequenceRun(AreaCluster cluster, PassNames names, Duration timeout) {
    this.cluster = cluster;

    this.names = names;
    this.timeout = timeout;
    this.target = cluster.target();
  }

  /**
   * Runs the sequence, and keeps its requests in a file if it fails.
   *
   * @throws FaultException with the answer that the model does not allow
   */
  void run(long seed) throws FaultException, InterruptedException {
    Path file =
        Targets.directory(Objects.requireNonNull(target.cluster()))
            .resolve("sequence-" + seed + ".log");
    try {
      try (PrintWriter trace = new PrintWriter(file.toFile(), StandardCharsets.UTF_8)) {
        Sequence.run(seed, this, timeout, line -> trace.println(Instant.now() + " " + line));
      }
      Files.delete(file);
    } catch (Contradiction e) {
      throw new FaultException("%s All requests: %s".formatted(e.getMessage(), file), e);
    } catch (IOException e) {
      throw new EnvironmentException("%s cannot be written: %s.".formatted(file, e), e);
    } finally {
      disconnectAll();
    }
  }

  @Override
  public Pending send(String client, String call, Map<String, Object> arguments) {
    Template template = RequestTemplates.named(call);
    int number = ++opaque;
    names.begin(0);
    try {
      WireConnection connection = connection(client, template.to());
      connection.send(new RequestWriter(names).request(template, arguments, number).frame());
      return answerTimeout -> reply(connection.answer(number, answerTimeout), template.answer());
    } catch (IOException unreachable) {
      return _ -> Optional.empty();
    }
  }

  @Override
  public Pending transactionCheck(String client) {
    WireConnection connection = Objects.requireNonNull(connections.get(client + Receiver.BROKER));
    return answerTimeout ->
        reply(connection.request(CHECK_TRANSACTION_STATE, answerTimeout), BodyKind.MESSAGES);
  }

  private static Optional<Response> reply(Incoming arrival, BodyKind kind) {
    try {
      return arrival
          .command()
          .map(
              answer ->
                  new Response(
                      answer,
                      kind == BodyKind.MESSAGES ? StoredMessages.read(answer.body()) : List.of(),
                      () ->
                          AnswerView.of(
                              Observation.of(arrival), kind, "", UnaryOperator.identity())));
    } catch (IllegalArgumentException e) {
      throw new Contradiction("An answer cannot be read: " + e.getMessage() + ".");
    }
  }

  private WireConnection connection(String client, Receiver to) throws IOException {
    WireConnection connection = connections.get(client + to);
    if (connection == null) {
      InetSocketAddress broker = client.equals(FOLLOWER) ? cluster.follower() : target.broker();
      connection =
          new WireConnection(to == Receiver.BROKER ? broker : target.nameServer(), timeout);
      connections.put(client + to, connection);
    }
    return connection;
  }

  @Override
  public void disconnect(String client) {
    Optional.ofNullable(connections.remove(client + Receiver.BROKER))
        .ifPresent(WireConnection::close);
  }

  private void disconnectAll() {
    connections.values().forEach(WireConnection::close);
    connections.clear();
  }

  @Override
  public void reconnect() {
    disconnectAll();
    try {
      target = Targets.of(Objects.requireNonNull(target.cluster()));
    } catch (EnvironmentException noLeader) {
      target = cluster.target();
    }
  }

  @Override
  public String resolve(String variable) {
    return names.resolve(variable);
  }

  @Override
  public boolean othersFailed() {
    return cluster.failed();
  }

  @Override
  public boolean deliversOnce() {
    return Systems.traits(target.system()).lineage() == Lineage.REFERENCE;
  }

  @Override
  public int restarts() {
    return cluster.ways().size();
  }

  @Override
  public Future<?> restart() throws InterruptedException {
    if (restarts() > 1) {
      return cluster.ask(SharedStep.RESTART);
    }
    disconnectAll();
    try {
      cluster.await(SharedStep.RESTART);
      return CompletableFuture.completedFuture(true);
    } catch (FaultException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
