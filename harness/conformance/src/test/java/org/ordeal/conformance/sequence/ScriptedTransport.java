package org.ordeal.conformance.sequence;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.ordeal.cluster.wire.WireCommand;

/** A broker whose answers a test gives. Any other request succeeds. */
final class ScriptedTransport implements Transport {

  final Map<String, Function<Map<String, Object>, Response>> answers = new HashMap<>();

  static Response reply(int code, Map<String, String> fields, List<Message> messages) {
    return new Response(
        new WireCommand(code, 0, 1, false, "", fields, new byte[0], ""),
        messages.stream().map(Message::values).toList(),
        () -> fields);
  }

  static Response reply(int code) {
    return reply(code, Map.of(), List.of());
  }

  Session session(Duration timeout) {
    return new Session(this, timeout, _ -> {});
  }

  @Override
  public Pending send(String client, String call, Map<String, Object> arguments) {
    return _ -> Optional.of(answers.getOrDefault(call, _ -> reply(0)).apply(arguments));
  }

  @Override
  public Pending transactionCheck(String client) {
    return _ -> Optional.empty();
  }

  @Override
  public void disconnect(String client) {}

  @Override
  public void reconnect() {}

  @Override
  public String resolve(String variable) {
    return variable;
  }

  @Override
  public boolean deliversOnce() {
    return false;
  }

  @Override
  public int restarts() {
    return 1;
  }

  @Override
  public boolean othersFailed() {
    return false;
  }

  @Override
  public Future<?> restart() {
    return CompletableFuture.completedFuture(true);
  }
}
