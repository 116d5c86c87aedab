package org.ordeal.broker.send;

import java.util.Map;
import org.ordeal.broker.delay.DelayedDelivery;
import org.ordeal.broker.delay.TimedDelivery;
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
    var replies = new ReplyHandler(node);
    routes.put(RequestCode.SEND_MESSAGE, sending::send);
    routes.put(RequestCode.SEND_MESSAGE_V2, sending::send);
    routes.put(RequestCode.SEND_BATCH_MESSAGE, sending::send);
    routes.put(RequestCode.SEND_REPLY_MESSAGE, replies::reply);
    routes.put(RequestCode.SEND_REPLY_MESSAGE_V2, replies::reply);
    routes.put(RequestCode.CONSUMER_SEND_MSG_BACK, new SendBackHandler(node, delayed)::takeBack);
    routes.put(RequestCode.RECALL_MESSAGE, new RecallHandler(node, timed)::recall);
  }
}
