package org.ordeal.broker.consume;

import java.util.Map;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.NameServerQueries;
import org.ordeal.remoting.RequestHandler;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.timing.Worker;

/** Requests of consumers, and the heartbeats of all clients. */
public final class ConsumeRequests {
  private final PullHandler pulling;
  private final PopHandler popping;

  /** Adds their handlers, by request code; {@code deadlines} ends long polls. */
  public ConsumeRequests(
      Map<Integer, RequestHandler> routes,
      BrokerContext node,
      TimedDelivery timed,
      NameServerQueries nameServers,
      Worker deadlines) {
    pulling = new PullHandler(node, deadlines);
    popping = new PopHandler(node, timed, deadlines);
    var acks = new AckHandler(node, timed, popping);
    var assignments = new AssignmentHandler(node, nameServers);
    var offsets = new OffsetHandler(node);
    var locks = new QueueLocks(node);
    var clients = new ClientHandler(node);
    routes.put(RequestCode.PULL_MESSAGE, pulling::pull);
    routes.put(RequestCode.LITE_PULL_MESSAGE, pulling::pull);
    routes.put(RequestCode.POP_MESSAGE, popping.handler());
    routes.put(RequestCode.ACK_MESSAGE, acks::acknowledge);
    routes.put(RequestCode.BATCH_ACK_MESSAGE, acks::acknowledgeMany);
    routes.put(RequestCode.CHANGE_MESSAGE_INVISIBLETIME, acks::changeInvisibleTime);
    routes.put(RequestCode.QUERY_CONSUMER_OFFSET, offsets::queryConsumer);
    routes.put(RequestCode.UPDATE_CONSUMER_OFFSET, offsets::updateConsumer);
    routes.put(RequestCode.GET_MAX_OFFSET, offsets::maxOffset);
    routes.put(RequestCode.GET_MIN_OFFSET, node.reading(offsets::minOffset));
    routes.put(RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, offsets::searchOffset);
    routes.put(RequestCode.GET_EARLIEST_MSG_STORETIME, node.reading(offsets::earliestStoreTime));
    routes.put(
        RequestCode.GET_ALL_CONSUMER_OFFSET, node.reading(_ -> offsets.allConsumerOffsets()));
    routes.put(RequestCode.LOCK_BATCH_MQ, locks::lock);
    routes.put(RequestCode.UNLOCK_BATCH_MQ, locks::unlock);
    routes.put(RequestCode.QUERY_ASSIGNMENT, assignments::assign);
    routes.put(RequestCode.SET_MESSAGE_REQUEST_MODE, assignments::setMode);
    routes.put(RequestCode.HEART_BEAT, clients::heartbeat);
    routes.put(RequestCode.UNREGISTER_CLIENT, clients::unregister);
    routes.put(RequestCode.GET_CONSUMER_LIST_BY_GROUP, clients::consumerIds);
    routes.put(RequestCode.CHECK_CLIENT_CONFIG, clients::checkConfig);
    routes.put(RequestCode.QUERY_SUBSCRIPTION_BY_CONSUMER, clients::subscription);
    routes.put(RequestCode.GET_CONSUMER_CONNECTION_LIST, clients::consumerConnections);
    routes.put(RequestCode.GET_PRODUCER_CONNECTION_LIST, clients::producerConnections);
    routes.put(RequestCode.GET_ALL_PRODUCER_INFO, clients::allProducers);
    routes.put(RequestCode.GET_CONSUMER_RUNNING_INFO, clients::forward);
    routes.put(RequestCode.CONSUME_MESSAGE_DIRECTLY, clients::consumeNow);
  }

  /** Resumes all pulls and pops that wait, as is needed after a change of role. */
  public void resumeAll() {
    pulling.held().resumeAll(_ -> true);
    popping.held().resumeAll(_ -> true);
  }

  /** Counts the pulls and pops that wait for a message. */
  public int held() {
    return pulling.held().size() + popping.held().size();
  }
}
