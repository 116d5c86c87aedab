package org.ordeal.broker.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Asks the NameServers in turn until one knows the answer. Thread-safe. */
public record NameServerQueries(RemotingClient client, List<String> addresses) {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

  /**
   * Returns a part of the first answer that has it, or a missing node; never fails.
   *
   * @param part finds the part in the body of an answer
   */
  public CompletableFuture<JsonNode> ask(Command request, UnaryOperator<JsonNode> part) {
    CompletableFuture<JsonNode> found =
        CompletableFuture.completedFuture(MissingNode.getInstance());
    for (var address : addresses) {
      found =
          found.thenCompose(
              known ->
                  known.isMissingNode()
                      ? client
                          .ask(address, request, ANSWER_TIMEOUT)
                          .thenApply(answer -> part.apply(body(answer)))
                          .exceptionally(_ -> known)
                      : CompletableFuture.completedFuture(known));
    }
    return found;
  }

  private static JsonNode body(Command answer) {
    try {
      return Bodies.read(answer.body());
    } catch (BadRequestException refused) {
      return MissingNode.getInstance();
    }
  }
}
