package org.ordeal.broker;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.remoting.EventLoops;
import org.ordeal.remoting.Limits;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

/** Sends single requests, as they stand in the protocol. */
public final class Requests implements AutoCloseable {
  private final EventLoops loops = new EventLoops(1);
  private final RemotingClient client =
      new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5));

  CompletableFuture<Command> submit(int port, Command request) {
    return client.ask("127.0.0.1:" + port, request, Duration.ofSeconds(20));
  }

  Command ask(int port, Command request) throws Exception {
    return submit(port, request).get(30, TimeUnit.SECONDS);
  }

  Command ask(Broker broker, Command request) throws Exception {
    return ask(broker.address().getPort(), request);
  }

  /**
   * @param fields names and values by turns
   */
  public Command ask(Broker broker, int code, String... fields) throws Exception {
    return ask(broker, request(code, fields));
  }

  static Command request(int code, String... fields) {
    var named = new TreeMap<String, String>();
    for (int i = 0; i < fields.length; i += 2) {
      named.put(fields[i], fields[i + 1]);
    }
    return Command.request(code, named);
  }

  public Command createTopic(Broker broker, String topic, int queues) throws Exception {
    var count = Integer.toString(queues);
    return ask(
        broker,
        RequestCode.UPDATE_AND_CREATE_TOPIC,
        "topic",
        topic,
        "readQueueNums",
        count,
        "writeQueueNums",
        count,
        "perm",
        "6",
        "topicFilterType",
        "SINGLE_TAG");
  }

  public void createGroup(Broker broker, String group) throws Exception {
    var body = Bodies.write(Bodies.object().put("groupName", group));
    ask(broker, request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP).withBody(body));
  }

  /** Sends a message to queue 0. */
  public Command send(Broker broker, String topic, String body, Map<String, String> properties)
      throws Exception {
    return ask(
        broker,
        request(
                RequestCode.SEND_MESSAGE_V2,
                "a",
                "producers",
                "b",
                topic,
                "e",
                "0",
                "f",
                "0",
                "g",
                "0",
                "h",
                "0",
                "i",
                MessageProperties.encode(properties))
            .withBody(body.getBytes(StandardCharsets.UTF_8)));
  }

  /** Pulls from queue 0 without waiting. */
  public Command pull(Broker broker, String group, String topic, long offset) throws Exception {
    return ask(
        broker,
        RequestCode.PULL_MESSAGE,
        "consumerGroup",
        group,
        "topic",
        topic,
        "queueId",
        "0",
        "queueOffset",
        Long.toString(offset),
        "maxMsgNums",
        "32",
        "sysFlag",
        "4",
        "subscription",
        "*",
        "suspendTimeoutMillis",
        "0");
  }

  @Override
  public void close() {
    client.close();
    loops.close();
  }
}
