package org.ordeal.broker.admin;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.NameServerQueries;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

/**
 * Passes requests on that a follower gets and only the leader can serve. Apache's admin API sends
 * deletions to each broker of a name, one after another, and stops at the first refusal.
 */
record LeaderForwarding(BrokerContext node, NameServerQueries nameServers) {
  /** Field of a request that was passed on: it is not passed on again. */
  private static final String FORWARDED = "ordealForwarded";

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  /** Answers with the leader's answer; refuses where the NameServers know no leader. */
  void forward(Exchange exchange) {
    var request = exchange.request();
    if (request.fields().containsKey(FORWARDED)) {
      exchange.reply(node.notLeader());
      return;
    }
    var _ =
        leader()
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
    var answer = nameServers.client().ask(address, request, ANSWER_TIMEOUT);
    AppendResponses.relay(exchange, answer, AppendResponses.UNKNOWN + "The leader " + address);
  }

  /** Returns the leader's address by the first NameServer that knows one; empty where none does. */
  private CompletableFuture<String> leader() {
    var name = node.settings().brokerName();
    return nameServers
        .ask(
            Command.request(RequestCode.GET_BROKER_CLUSTER_INFO),
            info -> info.path("brokerAddrTable").path(name).path("brokerAddrs").path("0"))
        .thenApply(address -> address.asString(""));
  }
}
