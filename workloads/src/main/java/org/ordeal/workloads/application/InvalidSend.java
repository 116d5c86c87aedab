package org.ordeal.workloads.application;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeader;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.text.Labeled;
import org.ordeal.workloads.client.MessageSizes;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;

/** Sends beyond a limit. Apache's client would stop most of them, so they are written here. */
public enum InvalidSend implements Labeled {
  /** Too long in bytes, but not in characters. */
  LONG_PROPERTIES,
  LONG_BODY,
  EMPTY_BODY,
  UNKNOWN_QUEUE,
  /** Beyond every {@code timerMaxDelaySec}; its lower 32 bits are two seconds. */
  FAR_TIMER,
  /** A batch whose first message is whole, and whose second is cut off. */
  CUT_BATCH;

  /** Returns the request. Where it can be, the message is of the type of its topic. */
  RemotingCommand request(Layout.Queue queue, WholeMessage whole) {
    Message message = whole.to(queue.topic());
    SendMessageRequestHeader header = new SendMessageRequestHeader();
    header.setProducerGroup(ClassicLibrary.TRANSACTION_GROUP);
    header.setTopic(queue.topic());
    header.setDefaultTopic(TopicValidator.AUTO_CREATE_TOPIC_KEY_TOPIC);
    header.setDefaultTopicQueueNums(1);
    header.setQueueId(queue.id());
    header.setSysFlag(0);
    header.setBornTimestamp(System.currentTimeMillis());
    header.setFlag(message.getFlag());
    MessageType type = MessageType.of(this == FAR_TIMER || this == CUT_BATCH ? "" : queue.topic());
    Map<String, String> properties = message.getProperties();
    if (type == MessageType.TRANSACTION) {
      properties.put(MessageConst.PROPERTY_TRANSACTION_PREPARED, "true");
      properties.put(MessageConst.PROPERTY_PRODUCER_GROUP, header.getProducerGroup());
    } else if (type == MessageType.DELAY) {
      properties.put(queue.id() % 2 == 0 ? "DELAY" : "TIMER_DELAY_SEC", "1");
    }
    switch (this) {
      case LONG_PROPERTIES -> properties.put("padding", "单".repeat(Short.MAX_VALUE / 3));
      case LONG_BODY ->
          message.setBody(new WholeMessage(whole.value(), MessageSizes.LIMIT + 1).body());
      case EMPTY_BODY -> message.setBody(null);
      case UNKNOWN_QUEUE -> header.setQueueId(Integer.MAX_VALUE);
      case FAR_TIMER -> message.setDelayTimeMs((1L << 41) + 2_000);
      case CUT_BATCH -> {
        byte[] both = MessageDecoder.encodeMessages(List.of(message, message));
        message.setBody(Arrays.copyOf(both, both.length - 1));
        header.setBatch(true);
      }
    }
    header.setProperties(MessageDecoder.messageProperties2String(properties));
    RemotingCommand request =
        RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE, header);
    request.setBody(message.getBody());
    return request;
  }
}
