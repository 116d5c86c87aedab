package org.ordeal.workloads.client;

import static org.apache.rocketmq.remoting.protocol.RequestCode.CHECK_TRANSACTION_STATE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.LITE_PULL_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.POP_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.PULL_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.QUERY_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_BATCH_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE_V2;
import static org.apache.rocketmq.remoting.protocol.RequestCode.VIEW_MESSAGE_BY_ID;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;
import org.ordeal.workloads.control.Layout;

/**
 * The hook of each of Apache's producers, consumers and remoting clients in a client node. It signs
 * requests, and sees each answer before Apache's code decodes it.
 *
 * <p>It reports a garbled answer, and cuts its body behind the last whole message, since a false
 * length would exhaust the heap (see {@link DecodableMessages}). The reader then gets the messages
 * that Apache's client would have decoded, and goes on. It never throws for an answer: Apache's
 * client would close the connection, and fail the requests of other threads. Thread-safe.
 */
public final class AnswerGuard implements RPCHook {

  private final @Nullable RPCHook signer;
  private final Consumer<GarbledAnswer> garbled;

  /** The broker group of each address that the nodes have registered; empty if it is not known. */
  private final Map<String, String> groups = new ConcurrentHashMap<>();

  AnswerGuard(@Nullable RPCHook signer, Consumer<GarbledAnswer> garbled) {
    this.signer = signer;
    this.garbled = garbled;
  }

  /** Notes the address of a node, since Apache's client tells a hook only the IP address. */
  void know(String address) {
    groups.putIfAbsent(address, "");
  }

  /** Notes the address of a broker, and its group. */
  void know(String address, String group) {
    groups.put(address, group);
  }

  /** Signs our requests. Apache's client also calls it for the requests of a broker. */
  @Override
  public void doBeforeRequest(String socketAddress, RemotingCommand request) {
    if (request.getCode() == CHECK_TRANSACTION_STATE && request.getBody() != null) {
      DecodableMessages half = DecodableMessages.of(ByteBuffer.wrap(request.getBody()));
      if (half.bytes() == 0 && half.problem() != null) {
        report(registered(socketAddress), request, null, half.problem());
        request.setBody(new byte[0]); // Apache's client ignores a check without a message.
      }
    }
    if (signer != null) {
      signer.doBeforeRequest(socketAddress, request);
    }
  }

  @Override
  public void doAfterResponse(
      String socketAddress, RemotingCommand request, @Nullable RemotingCommand answer) {
    if (answer == null || answer.getCode() != ResponseCode.SUCCESS) {
      return;
    }
    switch (request.getCode()) {
      case SEND_MESSAGE, SEND_MESSAGE_V2, SEND_BATCH_MESSAGE ->
          checkNumbers(socketAddress, request, answer, List.of("queueId", "queueOffset"));
      case PULL_MESSAGE, LITE_PULL_MESSAGE -> {
        checkNumbers(
            socketAddress, request, answer, List.of("nextBeginOffset", "minOffset", "maxOffset"));
        keepWholeMessages(socketAddress, request, answer);
      }
      case POP_MESSAGE, QUERY_MESSAGE, VIEW_MESSAGE_BY_ID ->
          keepWholeMessages(socketAddress, request, answer);
      default -> {}
    }
  }

  /** Apache's client fails such a request, with an exception that names no cause. */
  private void checkNumbers(
      String socketAddress, RemotingCommand request, RemotingCommand answer, List<String> names) {
    for (String name : names) {
      if (Longs.tryParse(field(answer, name)) == null) {
        report(
            registered(socketAddress), request, null, "its field %s is no number".formatted(name));
        return;
      }
    }
  }

  private void keepWholeMessages(
      String socketAddress, RemotingCommand request, RemotingCommand answer) {
    byte[] body = Objects.requireNonNullElse(answer.getBody(), new byte[0]);
    DecodableMessages whole = DecodableMessages.of(ByteBuffer.wrap(body));
    if (whole.problem() == null) {
      return;
    }
    report(registered(socketAddress), request, whole, whole.problem());
    answer.setBody(Arrays.copyOf(body, whole.bytes()));
    // A reader steps over the offset of an empty pull. No other empty success has a meaning.
    if (whole.bytes() == 0 && !isPull(request)) {
      answer.setCode(ResponseCode.SYSTEM_ERROR);
      answer.setRemark("The answer is garbled: %s.".formatted(whole.problem()));
    }
  }

  /** Reports a frame that cannot be decoded, so that its request is not known either. */
  void reportFrame(String socketAddress, String problem) {
    String node = ClientEnvironment.nodeAt(registered(socketAddress));
    garbled.accept(new GarbledAnswer(node, "a request", null, null, problem));
  }

  /**
   * Reports the answer to a request.
   *
   * @param whole the messages before the damage; null if the damage is not among the messages
   */
  void report(
      String address, RemotingCommand request, @Nullable DecodableMessages whole, String problem) {
    request.makeCustomHeaderToNet();
    garbled.accept(
        new GarbledAnswer(
            ClientEnvironment.nodeAt(address),
            describe(request.getCode()),
            queue(request, groups.getOrDefault(address, "")),
            isPull(request) ? damagedOffset(request, whole) : null,
            problem));
  }

  /**
   * A damaged queue may serve messages that name other offsets, so they are counted if possible.
   */
  private static @Nullable Long damagedOffset(
      RemotingCommand pull, @Nullable DecodableMessages whole) {
    Long asked = Longs.tryParse(field(pull, "queueOffset"));
    if (asked == null || whole == null || whole.count() == 0) {
      return asked;
    }
    boolean unfiltered = field(pull, "subscription").equals(BrokerWire.ALL_TAGS);
    return unfiltered ? asked + whole.count() : whole.nextOffset();
  }

  private static @Nullable String queue(RemotingCommand request, String group) {
    boolean shortNames =
        request.getCode() == SEND_MESSAGE_V2 || request.getCode() == SEND_BATCH_MESSAGE;
    String topic = field(request, shortNames ? "b" : "topic");
    Integer id = Ints.tryParse(field(request, shortNames ? "e" : "queueId"));
    if (topic.isEmpty()) {
      return null;
    }
    return id == null || id < 0 || group.isEmpty()
        ? topic
        : new Layout.Queue(topic, group, id).key();
  }

  private static String describe(int code) {
    return switch (code) {
      case SEND_MESSAGE, SEND_MESSAGE_V2, SEND_BATCH_MESSAGE -> "a send";
      case PULL_MESSAGE, LITE_PULL_MESSAGE -> "a pull";
      case POP_MESSAGE -> "a pop";
      case CHECK_TRANSACTION_STATE -> "the check of a transaction";
      default -> "the request " + RemotingHelper.getRequestCodeDesc(code);
    };
  }

  private static boolean isPull(RemotingCommand request) {
    return request.getCode() == PULL_MESSAGE || request.getCode() == LITE_PULL_MESSAGE;
  }

  private static String field(RemotingCommand command, String name) {
    Map<String, String> fields = command.getExtFields();
    return fields == null ? "" : Objects.toString(fields.get(name), "");
  }

  /** Returns the address under which the node at an IP address and port has registered. */
  private String registered(String socketAddress) {
    String port = socketAddress.substring(Math.max(0, socketAddress.lastIndexOf(':')));
    return groups.keySet().stream()
        .filter(address -> address.endsWith(port))
        .filter(address -> resolved(address).equals(socketAddress))
        .min(String::compareTo)
        .orElse(socketAddress);
  }

  private static String resolved(String address) {
    return RemotingHelper.parseSocketAddressAddr(RemotingHelper.string2SocketAddress(address));
  }
}
