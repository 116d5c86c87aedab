package org.ordeal.runner.program;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.apache.rocketmq.common.sysflag.MessageSysFlag.TRANSACTION_COMMIT_TYPE;
import static org.apache.rocketmq.common.sysflag.MessageSysFlag.TRANSACTION_ROLLBACK_TYPE;
import static org.ordeal.runner.program.WireDecoder.text;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.wire.FrameSplitter;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.history.NodeKind;
import org.ordeal.runner.program.Provocations.SendFate;
import org.ordeal.verdict.program.WireEvent.DecisionSeen;
import org.ordeal.verdict.program.WireEvent.TransactionChecked;
import org.ordeal.verdict.program.WireEvent.WireSource;

/**
 * One connection of a program to a broker. Forwards whole commands, applies the {@link
 * Provocations}, and shows a decoder the program's side. Bytes for a proxy only pass. For one
 * thread.
 */
final class ProgramLink implements LinkTap {
  /** Position of the store host in a stored message whose born host has an IPv4 address. */
  private static final int STORE_HOST = 64;

  private final WireSource source;
  private final WireDecoder decoder;
  private final WireLog log;
  private final Provocations provocations;
  private final LongSupplier clock;
  private final FrameSplitter requests = new FrameSplitter(this::asked, this::lost);
  private final FrameSplitter answers = new FrameSplitter(this::answered, this::lost);

  /** The requests whose next answer is lost. */
  private final Set<Integer> unanswered = new HashSet<>();

  private final Set<Integer> sends = new HashSet<>();
  private final Set<Integer> pulls = new HashSet<>();
  private @Nullable LinkEnds ends;

  ProgramLink(
      WireSource source,
      WireDecoder decoder,
      WireLog log,
      Provocations provocations,
      LongSupplier clock) {
    this.source = source;
    this.decoder = decoder;
    this.log = log;
    this.provocations = provocations;
    this.clock = clock;
  }

  @Override
  public boolean takesOver(LinkEnds both) {
    log.open.add(source);
    ends = NodeKind.PROXY.names(source.server()) ? null : both;
    return ends != null;
  }

  @Override
  public void closed() {
    log.open.remove(source);
  }

  @Override
  public void request(ByteBuffer bytes) {
    if (ends != null) {
      requests.take(bytes);
    }
  }

  @Override
  public void answer(ByteBuffer bytes) {
    if (ends != null) {
      answers.take(bytes);
    }
  }

  private void lost(String why) {
    log.add(WireDecoder.unread(clock.getAsLong(), source, why));
  }

  private void asked(WireCommand request) {
    if (request.code() == RequestCode.END_TRANSACTION && losesEnd(request)) {
      return;
    }
    byte[] frame = requests.frame();
    decoder.request(ByteBuffer.wrap(frame));
    SendFate fate = SendFate.NORMAL;
    switch (request.answers() ? 0 : request.code()) {
      case RequestCode.SEND_MESSAGE, RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE ->
          fate = fateOf(request);
      case RequestCode.PULL_MESSAGE, RequestCode.LITE_PULL_MESSAGE, RequestCode.POP_MESSAGE -> {
        pulls.add(request.opaque());
        String group = text(request, "consumerGroup");
        requireJudged(group, MasterQueues.isUserGroup(group));
      }
      default -> {}
    }
    if (fate == SendFate.REFUSED) {
      var header =
          WireFormat.header(ResponseCode.SERVICE_NOT_AVAILABLE, request.opaque(), 1, Map.of());
      header.put("remark", "service not available now (provoked by Ordeal)");
      reply(request.opaque(), WireFormat.frame(header, new byte[0], request.binary()));
      return;
    }
    for (int copies = fate == SendFate.REPEATED ? 2 : 1; copies > 0; copies--) {
      Objects.requireNonNull(ends).server().accept(frame);
    }
  }

  private boolean losesEnd(WireCommand end) {
    String id = text(end, "msgId");
    long decision = WireDecoder.number(end, "commitOrRollback");
    if (Boolean.parseBoolean(text(end, "fromTransactionCheck"))) {
      provocations.unchecked.remove(id);
    }
    boolean lost = provocations.unchecked.contains(id);
    if (lost && decision == TRANSACTION_COMMIT_TYPE) {
      provocations.lostCommits.add(id);
    } else if (decision == TRANSACTION_ROLLBACK_TYPE && provocations.lostCommits.remove(id)) {
      // Only now: a broker owes nothing for a commit that it never got.
      log.add(new DecisionSeen(clock.getAsLong(), id, true));
    }
    return lost;
  }

  private SendFate fateOf(WireCommand send) {
    String topic = text(send, "topic");
    if (!MasterQueues.isUserTopic(topic)) {
      requireJudged(topic, topic.matches("(?i)(%RETRY%|%DLQ%|rmq_sys_trace).*"));
      return SendFate.NORMAL;
    }
    sends.add(send.opaque());
    SendFate fate = provocations.next(source, topic);
    if (fate == SendFate.UNANSWERED || fate == SendFate.REPEATED) {
      unanswered.add(send.opaque());
      var properties = MessageDecoder.string2messageProperties(text(send, "properties"));
      if (Boolean.parseBoolean(properties.get("TRAN_MSG"))) {
        provocations.unchecked.add(properties.getOrDefault("UNIQ_KEY", ""));
      }
    }
    // No library repeats a one-way send.
    boolean oneWay = (send.flag() & WireDecoder.ONE_WAY) != 0;
    return oneWay && fate == SendFate.REPEATED ? SendFate.NORMAL : fate;
  }

  /** A proxy also carries Ordeal's own load. */
  private void requireJudged(String name, boolean judged) {
    if (!judged && NodeKind.CLIENT.names(source.client())) {
      lost("the name %s is reserved for RocketMQ or Ordeal".formatted(name));
    }
  }

  private void answered(WireCommand answer) {
    byte[] frame = answers.frame();
    if (!answer.answers()) {
      if (answer.code() == RequestCode.CHECK_TRANSACTION_STATE) {
        log.add(new TransactionChecked(clock.getAsLong(), text(answer, "msgId")));
      }
      toClient(frame);
    } else if (!unanswered.remove(answer.opaque())) {
      if (pulls.remove(answer.opaque()) && answer.succeeded()) {
        replaceStoreHosts(ByteBuffer.wrap(frame), frame.length - answer.body().length);
      }
      reply(answer.opaque(), frame);
    }
  }

  private void reply(int opaque, byte[] frame) {
    long delay = sends.remove(opaque) ? provocations.answerDelayNanos() : 0;
    if (delay == 0) {
      toClient(frame);
    } else {
      var _ =
          Objects.requireNonNull(ends).thread().schedule(() -> toClient(frame), delay, NANOSECONDS);
    }
  }

  /** Old clients ask for a retry at the address inside a message, which must be this link's. */
  private void replaceStoreHosts(ByteBuffer frame, int body) {
    InetSocketAddress link = Objects.requireNonNull(ends).dialled();
    int ipv6 = MessageSysFlag.BORNHOST_V6_FLAG | MessageSysFlag.STOREHOSTADDRESS_V6_FLAG;
    for (int at = body; at < frame.limit(); at += Math.max(STORE_HOST, frame.getInt(at))) {
      if ((frame.getInt(at + MessageDecoder.SYSFLAG_POSITION) & ipv6) == 0) {
        frame.position(at + STORE_HOST).put(link.getAddress().getAddress()).putInt(link.getPort());
      }
    }
  }

  private void toClient(byte[] frame) {
    if (log.open.contains(source)) {
      decoder.answer(ByteBuffer.wrap(frame));
      Objects.requireNonNull(ends).client().accept(frame);
    }
  }
}
