package org.ordeal.broker.admin;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.NameServerQueries;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.RequestHandler;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;

/** Requests of operators and their tools. */
public final class AdminRequests {
  private AdminRequests() {}

  /**
   * Adds their handlers, by request code.
   *
   * @param publish tells the NameServers of the topics; completes when they know
   */
  public static void route(
      Map<Integer, RequestHandler> routes,
      BrokerContext node,
      NameServerQueries nameServers,
      Supplier<CompletableFuture<Void>> publish) {
    var topics = new TopicHandler(node, publish, new LeaderForwarding(node, nameServers));
    var info = new BrokerInfoHandler(node);
    var stats = new StatsHandler(node);
    var messages = new MessageHandler(node);
    var resets = new ResetHandler(node);
    var members = new MembershipHandler(node);
    RequestHandler tidy =
        exchange -> {
          node.replica().tidy();
          exchange.reply(Command.success());
        };
    routes.put(RequestCode.UPDATE_AND_CREATE_TOPIC, topics::put);
    routes.put(RequestCode.UPDATE_AND_CREATE_TOPIC_LIST, topics::putList);
    routes.put(RequestCode.DELETE_TOPIC_IN_BROKER, topics::delete);
    routes.put(RequestCode.GET_TOPIC_CONFIG, topics::show);
    routes.put(RequestCode.GET_ALL_TOPIC_CONFIG, topics::showAll);
    routes.put(RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_BROKER, topics::systemTopics);
    routes.put(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, topics::putGroup);
    routes.put(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST, topics::putGroupList);
    routes.put(RequestCode.DELETE_SUBSCRIPTIONGROUP, topics::deleteGroup);
    routes.put(RequestCode.GET_SUBSCRIPTIONGROUP_CONFIG, topics::showGroup);
    routes.put(RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, topics::showAllGroups);
    routes.put(RequestCode.GET_BROKER_RUNTIME_INFO, node.reading(_ -> info.runtime()));
    routes.put(RequestCode.GET_BROKER_CONFIG, info::configuration);
    routes.put(RequestCode.VIEW_BROKER_STATS_DATA, stats::traffic);
    routes.put(RequestCode.GET_TOPIC_STATS_INFO, node.readingInAnyRole(stats::topicStats));
    routes.put(RequestCode.GET_CONSUME_STATS, node.readingInAnyRole(stats::consumeStats));
    routes.put(RequestCode.GET_BROKER_CONSUME_STATS, node.readingInAnyRole(stats::allConsumeStats));
    routes.put(RequestCode.QUERY_TOPIC_CONSUME_BY_WHO, stats::groupsOfTopic);
    routes.put(RequestCode.QUERY_TOPICS_BY_CONSUMER, stats::topicsOfGroup);
    routes.put(RequestCode.QUERY_CONSUME_TIME_SPAN, node.readingInAnyRole(stats::timeSpan));
    routes.put(RequestCode.QUERY_MESSAGE, node.reading(messages::byKey));
    routes.put(RequestCode.VIEW_MESSAGE_BY_ID, node.reading(messages::byOffset));
    routes.put(RequestCode.QUERY_CONSUME_QUEUE, node.reading(messages::queueEntries));
    routes.put(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, resets::byTime);
    routes.put(RequestCode.INVOKE_BROKER_TO_GET_CONSUMER_STATUS, resets::clientOffsets);
    routes.put(RequestCode.CLONE_GROUP_OFFSET, resets::cloneOffsets);
    routes.put(RequestCode.QUERY_CORRECTION_OFFSET, node.reading(resets::correction));
    routes.put(RequestCode.TRANSFER_LEADERSHIP, members::transfer);
    routes.put(RequestCode.ADD_MEMBER, members::add);
    routes.put(RequestCode.REMOVE_MEMBER, members::remove);
    routes.put(RequestCode.SHOW_GROUP, node.reading(_ -> members.show()));
    routes.put(RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE, tidy);
    routes.put(RequestCode.CLEAN_UNUSED_TOPIC, tidy);
    routes.put(RequestCode.DELETE_EXPIRED_COMMITLOG, tidy);
    routes.put(RequestCode.UPDATE_BROKER_CONFIG, AdminRequests::refuseReconfiguration);
  }

  private static void refuseReconfiguration(Exchange exchange) throws BadRequestException {
    throw AppendResponses.refusal(
        ResponseCode.NO_PERMISSION,
        "This broker's settings do not change while it runs: edit its file and restart it.");
  }
}
