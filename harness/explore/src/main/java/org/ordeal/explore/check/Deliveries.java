package org.ordeal.explore.check;

import static java.util.stream.Collectors.toMap;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.ordeal.explore.check.Ledger.LoadRequest;
import org.ordeal.workloads.client.DecodableMessages;

/** Compares the bytes that a broker serves with the messages that were sent. Thread-safe. */
final class Deliveries {

  private static final int MAX_REMEMBERED = 4096;

  /**
   * One message that was served.
   *
   * @param name the message that it is; empty if it is damaged
   * @param damage the parts in which it differs from what was sent; empty if it is intact
   */
  record Served(String name, int queue, long offset, List<String> damage) {}

  /** The bytes of a message. Its header alone is hashed: that has its offset and its position. */
  @SuppressWarnings("ArrayRecordComponent") // compared by content
  private record MessageBytes(byte[] bytes, int from, int to) {
    private static final int HASHED_BYTES = 36;

    @Override
    public int hashCode() {
      return ByteBuffer.wrap(bytes, from, Math.min(HASHED_BYTES, to - from)).hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof MessageBytes key
          && Arrays.equals(bytes, from, to, key.bytes, key.from, key.to);
    }
  }

  private final Map<String, LoadRequest> sent;

  /** Thousands of images serve the same bytes; decoding them would take most of the time. */
  private final Map<MessageBytes, Served> cached = new ConcurrentHashMap<>();

  Deliveries(Collection<LoadRequest> messages) {
    sent = messages.stream().collect(toMap(LoadRequest::name, request -> request));
  }

  /** Returns the messages in the body of an answer. */
  List<Served> of(byte[] body) {
    List<Served> deliveries = new ArrayList<>();
    ByteBuffer all = ByteBuffer.wrap(body);
    for (int at = 0; at < body.length; ) {
      int left = body.length - at;
      int size = left < Integer.BYTES ? 0 : all.getInt(at);
      if (size < Integer.BYTES || size > left) {
        deliveries.add(new Served("", -1, -1, List.of("length")));
        break;
      }
      MessageBytes key = new MessageBytes(body, at, at + size);
      Served delivery = cached.get(key);
      if (delivery == null) {
        byte[] copy = Arrays.copyOfRange(body, at, at + size);
        delivery = decode(ByteBuffer.wrap(copy));
        if (cached.size() < MAX_REMEMBERED) {
          cached.put(new MessageBytes(copy, 0, size), delivery);
        }
      }
      deliveries.add(delivery);
      at += size;
    }
    return deliveries;
  }

  private Served decode(ByteBuffer bytes) {
    List<MessageExt> whole = DecodableMessages.decode(bytes);
    if (whole.isEmpty()) {
      return new Served("", -1, -1, List.of("encoding"));
    }
    MessageExt message = whole.getFirst();
    Map<String, String> properties = Objects.requireNonNullElse(message.getProperties(), Map.of());
    LoadRequest request = sent.get(properties.getOrDefault("KEYS", "").split(" ", 2)[0]);
    List<String> wrong = new ArrayList<>();
    if (request == null) {
      // Without its keys, only the broker's own checksum tells whether the body is damaged too.
      if (UtilAll.crc32(message.getBody()) != message.getBodyCRC()) {
        wrong.add("body");
      }
      wrong.add("keys");
    } else {
      if (!Arrays.equals(message.getBody(), request.message().body())) {
        wrong.add("body");
      }
      if (message.getFlag() != request.message().flag()) {
        wrong.add("flag");
      }
      if (!properties.entrySet().containsAll(request.properties().entrySet())) {
        wrong.add("properties");
      }
      if (!Ledger.TOPIC.equals(message.getTopic()) || message.getQueueId() != request.queue()) {
        wrong.add("topic or queue");
      }
    }
    String name = request != null && wrong.isEmpty() ? request.name() : "";
    return new Served(name, message.getQueueId(), message.getQueueOffset(), wrong);
  }
}
