package org.ordeal.broker.admin;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

/**
 * Passes requests on that a follower gets and only the leader can serve. Apache's admin API sends
 * deletions to each broker of a name, one after another, and stops at the first refusal.
 */
final class LeaderForwarding {
  /** Field of a request that was passed on: it is not passed on again. */
  private static final String FORWARDED = "ordealForwarded";

  private static final Duration LOOKUP_TIME = Duration.ofSeconds(1);
  private static final Duration ANSWER_TIME = Duration.ofSeconds(10);

  private final BrokerContext node;
  private final RemotingClient client;

  LeaderForwarding(BrokerContext node, RemotingClient client) {
    this.node = node;
    this.client = client;
  }

  /** Answers with the leader's answer; refuses where the NameServers know no leader. */
  void forward(Exchange exchange) {
    var request = exchange.request();
    if (request.fields().containsKey(FORWARDED)) {
      exchange.reply(node.notLeader());
      return;
    }
    var _ =
        leader(0)
            .thenAccept(
                address -> {
                  if (address.isEmpty() || address.equals(node.settings().address())) {
                    exchange.reply(node.notLeader());
                  } else {
                    ask(exchange, address);
                  }
                });
  }

  private void ask(Exchange exchange, String address) {
    var request =
        Command.request(exchange.request().code(), exchange.request().fields())
            .withField(FORWARDED, "true")
            .withBody(exchange.request().body());
    var answer = client.ask(address, request, ANSWER_TIME);
    AppendResponses.relay(exchange, answer, AppendResponses.UNKNOWN + "The leader " + address);
  }

  /** Returns the leader's address by the first NameServer that knows one; empty where none does. */
  private CompletableFuture<String> leader(int nameServer) {
    var all = node.settings().nameServers();
    if (nameServer >= all.size()) {
      return CompletableFuture.completedFuture("");
    }
    return client
        .ask(all.get(nameServer), Command.request(RequestCode.GET_BROKER_CLUSTER_INFO), LOOKUP_TIME)
        .thenApply(this::leaderIn)
        .exceptionally(_ -> "")
        .thenCompose(
            found ->
                found.isEmpty()
                    ? leader(nameServer + 1)
                    : CompletableFuture.completedFuture(found));
  }

  private String leaderIn(Command clusterInfo) {
    try {
      return Bodies.read(clusterInfo.body())
          .path("brokerAddrTable")
          .path(node.settings().brokerName())
          .path("brokerAddrs")
          .path("0")
          .asText("");
    } catch (BadRequestException e) {
      return "";
    }
  }
}
