package org.ordeal.broker.admin;

import java.util.Comparator;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.replication.api.Member;

/**
 * Changes and shows the replication group, by requests of our own: RocketMQ has none for a group
 * that elects its leader itself.
 *
 * <pre>
 *   9001 TRANSFER_LEADERSHIP  member (empty: the most advanced)     to the leader
 *   9002 ADD_MEMBER           member, address host:port             to the leader
 *   9003 REMOVE_MEMBER        member                                to the leader
 *   9004 SHOW_GROUP           body: role, term, leader, members, indexes
 * </pre>
 */
record MembershipHandler(BrokerContext node) {

  void transfer(Exchange exchange) {
    var member = exchange.fields().text("member", "");
    AppendResponses.reply(
        exchange, node.replica().transferLeadership(member.isEmpty() ? null : member));
  }

  void add(Exchange exchange) throws BadRequestException {
    var id = exchange.fields().required("member");
    if (id.isBlank()) {
      throw new BadRequestException(AppendResponses.NOT_STORED + "A member needs a name.");
    }
    var address = exchange.fields().required("address");
    try {
      var target = RemotingClient.unresolved(address);
      AppendResponses.reply(
          exchange,
          node.replica().addMember(new Member(id, target.getHostString(), target.getPort())));
    } catch (IllegalArgumentException e) {
      throw new BadRequestException(AppendResponses.NOT_STORED + e.getMessage());
    }
  }

  void remove(Exchange exchange) throws BadRequestException {
    AppendResponses.reply(
        exchange, node.replica().removeMember(exchange.fields().required("member")));
  }

  Command show() {
    var status = node.replica().status();
    var role = status.role();
    var body = Bodies.object();
    body.put("group", node.settings().brokerName());
    body.put("self", role.self());
    body.put("role", role.role().name());
    body.put("term", role.term());
    body.put("leader", role.leader());
    body.put("failure", role.failure());
    body.put("firstIndex", status.firstIndex());
    body.put("lastIndex", status.lastIndex());
    body.put("committedIndex", status.committedIndex());
    body.put("appliedIndex", status.appliedIndex());
    var members = body.putArray("members");
    node.replica().members().stream()
        .sorted(Comparator.comparing(Member::id))
        .forEach(each -> members.add(each.toString()));
    body.putPOJO("liveFollowers", status.liveFollowers());
    return Command.success(body);
  }
}
