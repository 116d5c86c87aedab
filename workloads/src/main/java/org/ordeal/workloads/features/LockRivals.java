package org.ordeal.workloads.features;

import java.time.Duration;
import java.util.List;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.LockBatchRequestBody;
import org.apache.rocketmq.remoting.protocol.body.LockBatchResponseBody;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Two owners that want the lock of one queue, in a group without consumers: one holds it, and the
 * other keeps asking. A lock that a broker forgets then shows at once; real consumers show it only
 * if both happen to work at the same moment. For one thread.
 */
public record LockRivals(ClientEnvironment environment, Layout.Queue queue, long timeoutMillis) {

  private static final String HOLDER = "holder";
  private static final String RIVAL = "rival";

  private static final Duration RENEWAL = Duration.ofSeconds(2);

  /** Time without a renewal after which the holder has to get its lock anew, as Apache's client. */
  private static final Duration EXPIRY = Duration.ofSeconds(30);

  private static final long PAUSE_MILLIS = 250;
  private static final long TIMEOUT_MILLIS = 1_000;

  private enum LockAnswer {
    GRANTED,
    REFUSED,
    NONE
  }

  /** Makes the rivals of a client node; those of other nodes are in other groups. */
  public LockRivals(ClientEnvironment environment, Layout.Queue queue) {
    this(environment, queue, TIMEOUT_MILLIS);
  }

  private String group() {
    return "ordeal-locks-" + environment.config().name();
  }

  /** Asks and records until the thread is interrupted. */
  public void run(RecordedProcess process) throws InterruptedException {
    while (!Thread.currentThread().isInterrupted()) {
      long asked = System.nanoTime();
      LockAnswer answer = ask(process, DeliveryOperations.LOCK, HOLDER);
      if (answer == LockAnswer.GRANTED) {
        compete(process, asked);
        continue;
      }
      if (answer == LockAnswer.REFUSED) {
        ask(process, DeliveryOperations.UNLOCK, RIVAL);
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /**
   * Lets the rival ask until the holder is to ask again. A renewal waits for a refusal: one that
   * came first after a fail-over would hide a forgotten lock.
   */
  private void compete(RecordedProcess process, long heldSinceNanos) throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE_MILLIS);
      LockAnswer answer = ask(process, DeliveryOperations.LOCK, RIVAL);
      if (answer == LockAnswer.GRANTED) {
        ask(process, DeliveryOperations.UNLOCK, RIVAL);
        return;
      }
      Duration limit = answer == LockAnswer.REFUSED ? RENEWAL : EXPIRY;
      if (System.nanoTime() - heldSinceNanos >= limit.toNanos()) {
        return;
      }
    }
  }

  private LockAnswer ask(RecordedProcess process, String f, String owner)
      throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    if (master == null) {
      return LockAnswer.NONE;
    }
    String node = ClientEnvironment.nodeAt(master);
    process.invoke(f, queue.key(), node, List.of(group(), owner));
    try {
      boolean locks = f.equals(DeliveryOperations.LOCK);
      LockAnswer answer =
          environment
              .wire()
              .ask(
                  master,
                  request(locks, owner),
                  timeoutMillis,
                  locks ? this::read : _ -> LockAnswer.REFUSED);
      if (answer == LockAnswer.NONE) {
        process.info(node, null, "the answer has no list of locked queues");
      } else {
        process.ok(node, answer == LockAnswer.GRANTED);
      }
      return answer;
    } catch (RemotingException | MQBrokerException e) {
      process.info(node, null, Outcomes.text(e));
      return LockAnswer.NONE;
    }
  }

  /** Makes a request to lock or to unlock; their bodies are alike. */
  private RemotingCommand request(boolean locks, String owner) {
    LockBatchRequestBody body = new LockBatchRequestBody();
    body.setConsumerGroup(group());
    body.setClientId(owner);
    body.getMqSet().add(wanted());
    RemotingCommand request =
        RemotingCommand.createRequestCommand(
            locks ? RequestCode.LOCK_BATCH_MQ : RequestCode.UNLOCK_BATCH_MQ, null);
    request.setBody(body.encode());
    return request;
  }

  private MessageQueue wanted() {
    return new MessageQueue(queue.topic(), queue.group(), queue.id());
  }

  private LockAnswer read(RemotingCommand response) {
    byte[] json = response.getBody();
    LockBatchResponseBody body =
        json == null ? null : RemotingSerializable.decode(json, LockBatchResponseBody.class);
    if (body == null || body.getLockOKMQSet() == null) {
      return LockAnswer.NONE;
    }
    return body.getLockOKMQSet().contains(wanted()) ? LockAnswer.GRANTED : LockAnswer.REFUSED;
  }
}
