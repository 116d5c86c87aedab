package org.ordeal.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.ProgramSpec.ServiceSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A driver that sends a file of messages again and again, 10 a second, each until it is
 * acknowledged. A pass goes to one queue, and has a new number for {@code {n}}.
 */
public final class SampleSender {
  private static final ObjectMapper JSON = StableJson.mapper().build();

  private record SampleLine(
      String topic, @Nullable String tag, @Nullable String key, JsonNode body) {}

  private SampleSender() {}

  static ServiceSpec service(String file) {
    String classes = System.getProperty("java.class.path");
    var command =
        List.of(Machine.java(), "-Xmx96m", "-cp", classes, SampleSender.class.getName(), file);
    return new ServiceSpec("samples", command, 1, true, null, null, null);
  }

  /** Returns the messages of a pass; throws {@link UsageException} if the file is wrong. */
  public static List<Message> read(String file, long pass) {
    List<Message> messages = new ArrayList<>();
    try {
      for (String line : Files.readString(Path.of(file)).strip().split("\\s*\n")) {
        int number = messages.size() + 1;
        String json = line.replace("{n}", Long.toString(pass));
        SampleLine one = Documents.strict(file + ", sample " + number, json, SampleLine.class);
        String key = Objects.requireNonNullElse(one.key, "sample-" + pass + "-" + number);
        String body =
            one.body.isString() ? one.body.asString("") : JSON.writeValueAsString(one.body);
        messages.add(new Message(one.topic, one.tag, key, body.getBytes(UTF_8)));
      }
    } catch (IOException unreadable) {
      throw new UsageException("The samples cannot be read: %s.".formatted(unreadable), unreadable);
    }
    return messages;
  }

  public static void main(String[] file) throws MQClientException, InterruptedException {
    var access = ClusterAccess.own(false, Credentials.of(System.getenv()));
    var producer = new DefaultMQProducer("samples", access.signer());
    producer.setPollNameServerInterval(1_000);
    producer.start();
    // The user's database may still have the keys of an earlier cluster.
    for (long pass = System.currentTimeMillis(); ; pass++) {
      for (Message message : read(file[0], pass)) {
        for (SendStatus status = null; status != SendStatus.SEND_OK; Thread.sleep(100)) {
          try {
            status = producer.send(message, new SelectMessageQueueByHash(), pass).getSendStatus();
          } catch (MQClientException | MQBrokerException | RemotingException failed) {
            System.out.println("not sent: " + failed);
          }
        }
        System.out.println("accepted " + message.getKeys());
      }
    }
  }
}
