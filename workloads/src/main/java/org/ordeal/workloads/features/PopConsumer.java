package org.ordeal.workloads.features;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.consumer.AckCallback;
import org.apache.rocketmq.client.consumer.AckResult;
import org.apache.rocketmq.client.consumer.AckStatus;
import org.apache.rocketmq.client.consumer.PopCallback;
import org.apache.rocketmq.client.consumer.PopResult;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.constant.ConsumeInitMode;
import org.apache.rocketmq.common.filter.ExpressionType;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.header.AckMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.DeliveryOperations;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Pops messages of a group and acknowledges them, with the requests of Apache's client; each is
 * recorded.
 *
 * <p>A request without an answer ends with {@code info}, also one that was refused: the broker may
 * have hidden messages before it failed. Thread-safe.
 *
 * @param hiddenMillis how long a popped message is hidden from the others
 */
public record PopConsumer(ClientEnvironment environment, String group, long hiddenMillis) {

  private static final int MESSAGES = 16;
  private static final long POLL_MILLIS = 500;
  private static final long TIMEOUT_MILLIS = 3_000;

  /** One message in so many is left to come again, the first time. */
  private static final int LEAVE_EVERY = 8;

  /**
   * A message in the hand of a consumer.
   *
   * @param leftToComeAgain whether it is not to be acknowledged
   */
  public record Popped(String value, AckMessageRequestHeader receipt, boolean leftToComeAgain) {}

  /**
   * {@code pop}: takes messages of a queue, and such that come again from any queue of the topic.
   *
   * @return the messages; null where nobody answered
   */
  public @Nullable List<Popped> pop(RecordedProcess process, Layout.Queue queue)
      throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    if (master == null) {
      return null;
    }
    String node = ClientEnvironment.nodeAt(master);
    process.invoke(DeliveryOperations.POP, queue.key(), node, hiddenMillis);
    PopMessageRequestHeader header = new PopMessageRequestHeader();
    header.setConsumerGroup(group);
    header.setTopic(queue.topic());
    header.setQueueId(queue.id());
    header.setMaxMsgNums(MESSAGES);
    header.setInvisibleTime(hiddenMillis);
    header.setPollTime(POLL_MILLIS);
    header.setBornTime(System.currentTimeMillis());
    header.setInitMode(ConsumeInitMode.MIN);
    header.setExpType(ExpressionType.TAG);
    header.setExp("*");
    Answer<PopResult> answer = new Answer<>();
    try {
      environment
          .sender()
          .requests()
          .popMessageAsync(
              queue.group(),
              master,
              header,
              TIMEOUT_MILLIS,
              new PopCallback() {
                @Override
                public void onSuccess(PopResult result) {
                  answer.complete(result);
                }

                @Override
                public void onException(Throwable failure) {
                  answer.completeExceptionally(failure);
                }
              });
      List<MessageExt> found = answer.await().getMsgFoundList();
      List<Popped> messages = new ArrayList<>();
      List<Object> pairs = new ArrayList<>();
      for (MessageExt message : found == null ? List.<MessageExt>of() : found) {
        Popped popped = popped(message);
        messages.add(popped);
        pairs.add(List.of(message.getQueueOffset(), popped.value()));
      }
      process.ok(node, pairs);
      return messages;
    } catch (RemotingException | ExecutionException | TimeoutException e) {
      process.info(node, hiddenMillis, reason(e));
      return null;
    }
  }

  private Popped popped(MessageExt message) {
    String proof = message.getProperty(MessageConst.PROPERTY_POP_CK);
    String[] parts = ExtraInfoUtil.split(proof);
    AckMessageRequestHeader receipt = new AckMessageRequestHeader();
    receipt.setConsumerGroup(group);
    receipt.setTopic(ExtraInfoUtil.getRealTopic(parts, message.getTopic(), group));
    receipt.setQueueId(ExtraInfoUtil.getQueueId(parts));
    receipt.setOffset(ExtraInfoUtil.getQueueOffset(parts));
    receipt.setExtraInfo(proof);
    String value = WholeMessage.read(message);
    return new Popped(
        value, receipt, message.getReconsumeTimes() == 0 && value.hashCode() % LEAVE_EVERY == 0);
  }

  /** {@code acknowledge}: says that a message is done with. */
  public void acknowledge(RecordedProcess process, Layout.Queue queue, Popped message)
      throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    if (master == null) {
      return;
    }
    String node = ClientEnvironment.nodeAt(master);
    process.invoke(DeliveryOperations.ACKNOWLEDGE, queue.key(), node, message.value());
    Answer<AckResult> answer = new Answer<>();
    try {
      environment
          .sender()
          .requests()
          .ackMessageAsync(
              master,
              TIMEOUT_MILLIS,
              new AckCallback() {
                @Override
                public void onSuccess(AckResult result) {
                  answer.complete(result);
                }

                @Override
                public void onException(Throwable failure) {
                  answer.completeExceptionally(failure);
                }
              },
              message.receipt());
      AckStatus status = answer.await().getStatus();
      if (status == AckStatus.OK) {
        process.ok(node, message.value());
      } else {
        process.info(node, message.value(), String.valueOf(status));
      }
    } catch (RemotingException | MQBrokerException | ExecutionException | TimeoutException e) {
      process.info(node, message.value(), reason(e));
    }
  }

  private static String reason(Exception failure) {
    Throwable cause = failure.getCause();
    return Outcomes.text(failure instanceof ExecutionException && cause != null ? cause : failure);
  }

  /** The answer to one request, from another thread. */
  private static final class Answer<T> extends CompletableFuture<T> {

    /** Waits a little longer than the client does, in case that it forgets to call back. */
    T await() throws InterruptedException, ExecutionException, TimeoutException {
      return get(2 * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
