package org.ordeal.broker.admin;

import java.util.Map;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.Replica.TagFilter;

/** Looks messages up: by key (12), by id (33), and the queue's own entries (321). */
record MessageHandler(BrokerContext node) {
  private static final int MAX_FOUND = 64;
  private static final int MAX_ENTRIES = 100;

  Command byKey(Fields fields) throws BadRequestException {
    var topic = fields.required("topic");
    var key = fields.required("key");
    int max = Math.clamp(fields.number("maxNum", 32), 1, MAX_FOUND);
    long begin = fields.large("beginTimestamp", 0);
    long end = fields.large("endTimestamp", Long.MAX_VALUE);
    var found = node.replica().messagesByKey(topic, key, max, begin, end);
    if (found.isEmpty()) {
      return Command.success(
              Map.of("indexLastUpdateTimestamp", "0", "indexLastUpdatePhyoffset", "0"))
          .withCode(ResponseCode.QUERY_NOT_FOUND);
    }
    var status = node.replica().status();
    var index =
        Map.of(
            "indexLastUpdateTimestamp",
            Long.toString(node.clock().millis()),
            "indexLastUpdatePhyoffset",
            Long.toString(status.maxCommitLogOffset()));
    return Command.success(index).withBody(StoredMessage.join(found));
  }

  Command byOffset(Fields fields) throws BadRequestException {
    long offset = fields.large("offset");
    var message = node.replica().messageAt(offset);
    return message == null
        ? Command.answer(ResponseCode.SYSTEM_ERROR, "can not find message by the offset, " + offset)
        : Command.success(message);
  }

  /** QueryConsumeQueueResponseBody. */
  Command queueEntries(Fields fields) throws BadRequestException {
    var topic = fields.required("topic");
    int queueId = fields.number("queueId");
    long index = fields.large("index");
    int count = Math.clamp(fields.number("count", 10), 1, MAX_ENTRIES);
    var body = Bodies.object();
    body.put("maxQueueIndex", node.replica().maxOffset(topic, queueId));
    body.put("minQueueIndex", node.replica().minOffset(topic, queueId));
    var list = body.putArray("queueData");
    var found = node.replica().fetch(topic, queueId, index, count, 1 << 20, TagFilter.ALL);
    for (var bytes : StoredMessage.split(found.messages())) {
      var message = StoredMessage.decode(bytes);
      var tags = message.properties().get(MessageProperties.TAGS);
      list.addObject()
          .put("eval", false) // No filter was evaluated.
          .put("physicOffset", message.commitLogOffset())
          .put("physicSize", bytes.length)
          .put("tagsCode", tags == null ? 0 : tags.hashCode());
    }
    return Command.success(body);
  }
}
