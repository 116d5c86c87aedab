package org.ordeal.broker.send;

import static org.ordeal.remoting.RequestHandler.refusingWith;

import java.util.Map;
import org.ordeal.broker.delay.DelayedDelivery;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.remoting.RequestHandler;
import org.ordeal.remoting.protocol.RequestCode;

/** Requests that bring messages to the broker, or take them back. */
public final class SendRequests {
  private SendRequests() {}

  /** Adds their handlers, by request code. */
  public static void route(
      Map<Integer, RequestHandler> routes,
      BrokerContext node,
      DelayedDelivery delayed,
      TimedDelivery timed) {
    var sending = new SendHandler(node, delayed);
    var replies = refusingWith(MessageProperties.REGION_AND_TRACE, new ReplyHandler(node)::reply);
    var recalls = refusingWith(RecallHandler.PLACE, new RecallHandler(node, timed)::recall);
    routes.put(RequestCode.SEND_MESSAGE, sending::send);
    routes.put(RequestCode.SEND_MESSAGE_V2, sending::send);
    routes.put(RequestCode.SEND_BATCH_MESSAGE, sending::send);
    routes.put(RequestCode.SEND_REPLY_MESSAGE, replies);
    routes.put(RequestCode.SEND_REPLY_MESSAGE_V2, replies);
    routes.put(RequestCode.CONSUMER_SEND_MSG_BACK, new SendBackHandler(node, delayed)::takeBack);
    routes.put(RequestCode.RECALL_MESSAGE, recalls);
  }
}
