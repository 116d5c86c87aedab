package org.ordeal.broker.node;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.SubscriptionGroup;
import org.ordeal.replication.api.TopicConfig;
import tools.jackson.databind.node.ObjectNode;

/** The subscription groups: created by an operator, or by the first consumer. Thread-safe. */
public final class SubscriptionGroups {
  /** Settings of a group that the broker itself uses. */
  public record Settings(
      boolean consumeEnable,
      boolean broadcastEnable,
      boolean membersTold,
      int retryQueues,
      int retryMaxTimes) {
    static final Settings DEFAULT = new Settings(true, true, true, 1, 16);
  }

  /** SubscriptionGroups of RocketMQ's own tools, which exist from the start. */
  public static final List<String> BUILT_IN = List.of("SELF_TEST_C_GROUP", "TOOLS_CONSUMER");

  public static final String LOCK_PREFIX = "CID_RMQ_SYS_LOCK_";
  public static final String MODE_PREFIX = "CID_RMQ_SYS_MODE_";

  public static final String NAME_RULE = "A group's name has 1 to 120 letters, digits and %|_-.";

  private final Replica replica;
  private final boolean autoCreate;

  /** Parsed settings, for as long as the replicated table holds the group. */
  private final Map<SubscriptionGroup, Settings> read =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final Map<String, CompletableFuture<AppendOutcome>> creating = new ConcurrentHashMap<>();

  public SubscriptionGroups(Replica replica, boolean autoCreate) {
    this.replica = replica;
    this.autoCreate = autoCreate;
  }

  /** Returns whether a group may have this name, which becomes a part of the names of topics. */
  public static boolean isValid(String group) {
    return group.length() <= 120 && Topics.NAME.matcher(group).matches();
  }

  /** Returns the settings of a group like {@link #find}, or refuses the request. */
  public Settings require(String group) throws BadRequestException {
    var settings = find(group);
    if (settings == null) {
      throw missing(group);
    }
    return settings;
  }

  /** Refuses a group that nobody has created, for requests that do not create it. */
  public void checkCreated(String group) throws BadRequestException {
    // In this order: a creation ends after it is applied.
    if (!creating.containsKey(group)
        && !replica.subscriptionGroups().containsKey(group)
        && !isSystem(group)) {
      throw missing(group);
    }
  }

  private static BadRequestException missing(String group) {
    return AppendResponses.refusal(
        ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST,
        isValid(group) ? "subscription group [" + group + "] does not exist" : NAME_RULE);
  }

  /** Returns the settings of a group, and begins to create it if needed; null if it may not. */
  public @Nullable Settings find(String group) {
    if (!isValid(group)) {
      return null;
    }
    var stored = replica.subscriptionGroups().get(group);
    if (stored == null) {
      var _ = ensure(group);
      return autoCreate || isSystem(group) ? Settings.DEFAULT : null;
    }
    return read.computeIfAbsent(stored, _ -> parse(stored.json()));
  }

  /** Refuses a group whose offsets are the broker's own state: its progress, or its locks. */
  public static void checkChangeable(String group) throws BadRequestException {
    if (isInternal(group)
        || Arrays.stream(HeldBack.values()).anyMatch(each -> each.group().equals(group))) {
      throw AppendResponses.refusal(
          ResponseCode.NO_PERMISSION,
          "The offsets of the group %s belong to the broker. Use another group.".formatted(group));
    }
  }

  /** Returns whether the offsets of a group stand for the locks or modes of another group. */
  public static boolean isInternal(String group) {
    return group.startsWith(LOCK_PREFIX) || group.startsWith(MODE_PREFIX);
  }

  private static boolean isSystem(String group) {
    return group.startsWith("CID_RMQ_SYS_") || BUILT_IN.contains(group);
  }

  private static Settings parse(String json) {
    try {
      var tree = Bodies.read(json.getBytes(StandardCharsets.UTF_8));
      return new Settings(
          tree.path("consumeEnable").asBoolean(true),
          tree.path("consumeBroadcastEnable").asBoolean(true),
          tree.path("notifyConsumerIdsChangedEnable").asBoolean(true),
          Math.min(tree.path("retryQueueNums").asInt(1), TopicConfig.MAX_QUEUES),
          tree.path("retryMaxTimes").asInt(16));
    } catch (BadRequestException e) {
      return Settings.DEFAULT;
    }
  }

  /**
   * Makes a group known that a consumer has brought, where that is allowed.
   *
   * @return completes when that has been tried
   */
  public CompletableFuture<AppendOutcome> ensure(String group) {
    if (!autoCreate
        || !isValid(group)
        || replica.subscriptionGroups().containsKey(group)
        || !replica.role().leads()) {
      return CompletableFuture.completedFuture(AppendOutcome.DONE);
    }
    return creating.computeIfAbsent(
        group,
        name -> {
          var future =
              replica.putSubscriptionGroup(new SubscriptionGroup(name, Bodies.text(json(name))));
          var _ = future.whenCompleteAsync((_, _) -> creating.remove(name));
          return future;
        });
  }

  /** SubscriptionGroupConfig with RocketMQ's defaults. */
  public static ObjectNode json(String group) {
    var node = Bodies.object();
    node.putObject("attributes");
    node.putObject("groupRetryPolicy").put("type", "CUSTOMIZED");
    return node.put("brokerId", 0)
        .put("consumeBroadcastEnable", true)
        .put("consumeEnable", true)
        .put("consumeFromMinEnable", true)
        .put("consumeMessageOrderly", false)
        .put("consumeTimeoutMinute", 15)
        .put("groupName", group)
        .put("groupSysFlag", 0)
        .put("notifyConsumerIdsChangedEnable", true)
        .put("retryMaxTimes", 16)
        .put("retryQueueNums", 1)
        .put("whichBrokerWhenConsumeSlowly", 1);
  }
}
