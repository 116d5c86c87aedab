package org.ordeal.history;

import static java.util.stream.Collectors.toMap;
import static org.ordeal.history.OperationType.FAIL;
import static org.ordeal.history.OperationType.INFO;
import static org.ordeal.history.OperationType.INVOKE;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.ForeignEvent;
import org.ordeal.history.ClusterEvent.LinksProbed;
import org.ordeal.history.ClusterEvent.LoadCarried;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.ClusterEvent.LogEnds;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.ClusterEvent.MessagesAtRisk;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.ClusterEvent.ProcessorTime;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.ClusterEvent.ThreadsDumped;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.text.Labeled;

/**
 * The form of a {@link ClusterEvent} in a history. An optional field may be absent, but a field of
 * the wrong type is an error.
 *
 * @param source name of the history, for messages
 */
public record EventFormat(Operation operation, String source, long line) {

  static Operation write(ClusterEvent event, long index, long nanos) {
    Map<String, Object> value = new TreeMap<>();
    OperationType type = INFO;
    String f;
    String node = null;
    String error = null;
    if (event instanceof FaultChanged change) {
      f = change.fault().name();
      type = write(change, value);
      error = change.error();
    } else if (event instanceof RoleChanged change) {
      f = "role";
      node = change.node();
      value.putAll(Map.of("node", node, "group", change.group(), "role", change.role().label()));
      change.term().ifPresent(term -> value.put("term", term));
    } else if (event instanceof RolesUnknown unknown) {
      f = "role";
      type = FAIL;
      error = unknown.error();
    } else if (event instanceof LogRead read) {
      f = "read-log";
      node = read.node();
      error = read.error();
      type = error == null ? INFO : FAIL;
      value.putAll(Map.of("node", node, "after_loss", read.afterLoss()));
      value.putAll(Map.of("added", read.added().ranges(), "removed", read.removed().ranges()));
    } else if (event instanceof LogsUnread unread) {
      f = "logs-unread";
      value.put("window_ms", unread.window().toMillis());
    } else if (event instanceof RecoveryEnded recovery) {
      f = "recovery";
      type = recovery.recovered() ? INFO : FAIL;
      error = recovery.error();
      value.put("unrecovered", List.copyOf(recovery.unrecovered()));
    } else if (event instanceof CaughtUp) {
      f = "caught-up";
    } else if (event instanceof LoadCarried) {
      f = "load-carried";
    } else if (event instanceof LoadPaused pause) {
      f = pause.paused() ? "load-paused" : "load-resumed";
    } else if (event instanceof LogEnds ends) {
      f = "log-ends";
      value.putAll(ends.bytes());
    } else if (event instanceof NodeStarted start) {
      f = "start";
      node = start.node();
      error = start.error();
      type = error == null ? INFO : FAIL;
      value.put("node", node);
    } else if (event instanceof BrokersRestarted restart) {
      f = "restart-brokers";
      type = restart.complete() ? INFO : INVOKE;
    } else if (event instanceof ProcessorsUsed used) {
      f = "processors";
      Map<String, Object> times = new TreeMap<>();
      used.processes()
          .forEach(
              (name, t) ->
                  times.put(name, List.of(t.ranMillis(), t.waitedMillis(), t.longestMillis())));
      value.putAll(
          Map.of("ms", used.millis(), "count", used.processors(), "ran_waited_longest_ms", times));
    } else if (event instanceof ThreadsDumped dump) {
      f = "dump-threads";
      node = dump.node();
      value.put("node", node);
    } else if (event instanceof LinksProbed probe) {
      f = "probe-links";
      node = probe.nodes();
      value.putAll(probe.outcomes());
    } else if (event instanceof MessagesExpired expired) {
      f = "expiry";
      value.putAll(before(expired.beforeNanos(), expired.queues()));
    } else if (event instanceof MessagesAtRisk risk) {
      f = "at-risk";
      value.putAll(before(risk.beforeNanos(), risk.queues()));
    } else {
      throw new IllegalArgumentException("Ordeal does not write this event: " + event);
    }
    return new Operation(
        index,
        nanos,
        Operation.NEMESIS,
        type,
        f,
        value.isEmpty() ? null : value,
        null,
        node,
        error);
  }

  private static Map<String, Object> before(long nanos, String queues) {
    return queues.isEmpty()
        ? Map.of("beforeNanos", nanos)
        : Map.of("beforeNanos", nanos, "queues", queues);
  }

  /** Fills the value of a fault's event, and returns the type of its operation. */
  private static OperationType write(FaultChanged change, Map<String, Object> value) {
    FaultInfo fault = change.fault();
    value.put("traits", fault.traits().labels());
    value.put("target", fault.target().toString());
    value.put("nodes", fault.nodes());
    value.put("number", (long) fault.number());
    if (!fault.attributes().isEmpty()) {
      value.put("attributes", new TreeMap<>(fault.attributes()));
    }
    if (!change.spared().isEmpty()) {
      value.put("spared", change.spared());
    }
    if (fault.flushInterval() != null) {
      value.put("flush_interval_ms", fault.flushInterval().toMillis());
    }
    value.put(
        "stage",
        switch (change.stage()) {
          case BEGINNING, REFUSED -> "inject";
          case ACTIVE -> "in force";
          case HEALING, NOT_HEALED -> "heal";
          case HEALED -> "healed";
        });
    return switch (change.stage()) {
      case BEGINNING, HEALING -> INVOKE;
      case ACTIVE, HEALED -> INFO;
      case REFUSED, NOT_HEALED -> FAIL;
    };
  }

  public ClusterEvent read() {
    if (value().containsKey("stage")) {
      return faultChanged();
    }
    String node = operation.node();
    String error = operation.error();
    boolean failed = operation.type() == FAIL;
    return switch (operation.f()) {
      case "role" -> failed ? new RolesUnknown(error) : roleChanged();
      case "read-log" ->
          new LogRead(
              required("node", String.class),
              required("after_loss", Boolean.class),
              messages("added"),
              messages("removed"),
              failed ? String.valueOf(error) : null);
      case "logs-unread" ->
          new LogsUnread(Duration.ofMillis(required("window_ms", Number.class).longValue()));
      case "recovery" -> new RecoveryEnded(operation.type() == INFO, names("unrecovered"), error);
      case "caught-up" -> new CaughtUp();
      case "load-carried" -> new LoadCarried();
      case "load-paused" -> new LoadPaused(true);
      case "load-resumed" -> new LoadPaused(false);
      case "log-ends" ->
          new LogEnds(
              byName(value()).keySet().stream()
                  .collect(toMap(name -> name, name -> required(name, Number.class).longValue())));
      // Jepsen's nemesis has a "start" too, without a node.
      case "start" -> node == null ? new ForeignEvent(operation) : new NodeStarted(node, error);
      case "restart-brokers" -> new BrokersRestarted(operation.type() != INVOKE);
      case "processors" -> processorsUsed();
      case "dump-threads" -> new ThreadsDumped(required("node", String.class));
      case "probe-links" -> new LinksProbed(String.valueOf(node), byName(value()));
      case "expiry" ->
          new MessagesExpired(required("beforeNanos", Number.class).longValue(), text("queues"));
      case "at-risk" ->
          new MessagesAtRisk(required("beforeNanos", Number.class).longValue(), text("queues"));
      default -> new ForeignEvent(operation);
    };
  }

  private ProcessorsUsed processorsUsed() {
    Map<String, ProcessorTime> times = new TreeMap<>();
    for (var one : map("ran_waited_longest_ms").entrySet()) {
      if (!(one.getValue() instanceof List<?> millis
          && millis.size() == 3
          && millis.get(0) instanceof Number ran
          && millis.get(1) instanceof Number waited
          && millis.get(2) instanceof Number longest)) {
        throw malformed("no three numbers for '" + one.getKey() + "'");
      }
      times.put(
          one.getKey(),
          new ProcessorTime(ran.longValue(), waited.longValue(), longest.longValue()));
    }
    return new ProcessorsUsed(
        required("ms", Number.class).longValue(),
        required("count", Number.class).longValue(),
        times);
  }

  private RoleChanged roleChanged() {
    String label = required("role", String.class);
    return new RoleChanged(
        required("node", String.class),
        required("group", String.class),
        Labeled.find(BrokerRole.values(), label)
            .orElseThrow(() -> malformed("the unknown role '" + label + "'")),
        number("term").map(OptionalLong::of).orElse(OptionalLong.empty()));
  }

  private FaultChanged faultChanged() {
    FaultInfo fault =
        new FaultInfo(
            operation.f(),
            number("number").orElse(0L).intValue(),
            FaultTraits.ofLabels(names("traits")),
            FaultTarget.named(text("target")).orElse(FaultTarget.TOLD),
            names("nodes"),
            map("attributes"),
            number("flush_interval_ms").map(Duration::ofMillis).orElse(null));
    return new FaultChanged(fault, stage(), operation.error(), names("spared"));
  }

  private MessageSet messages(String key) {
    try {
      return MessageSet.ofRanges(map(key));
    } catch (IllegalArgumentException wrong) {
      throw malformed("no ranges of numbers for " + wrong.getMessage() + " in '" + key + "'");
    }
  }

  private Stage stage() {
    String stage = text("stage") + "/" + operation.type().label();
    return switch (stage) {
      case "inject/invoke" -> Stage.BEGINNING;
      case "in force/info", "inject/info" -> Stage.ACTIVE;
      case "inject/fail" -> Stage.REFUSED;
      case "heal/invoke" -> Stage.HEALING;
      case "healed/info" -> Stage.HEALED;
      case "heal/fail" -> Stage.NOT_HEALED;
      default -> throw malformed("the unknown stage and type '" + stage + "'");
    };
  }

  private Map<?, ?> value() {
    return operation.value() instanceof Map<?, ?> map ? map : Map.of();
  }

  private <T> Optional<T> field(String key, Class<T> type) {
    Object found = value().get(key);
    if (found != null && !type.isInstance(found)) {
      throw malformed(
          "a '" + key + "' that is no " + type.getSimpleName().toLowerCase(Locale.ROOT));
    }
    return Optional.ofNullable(type.cast(found));
  }

  private <T> T required(String key, Class<T> type) {
    return field(key, type).orElseThrow(() -> malformed("no '" + key + "'"));
  }

  private String text(String key) {
    return field(key, String.class).orElse("");
  }

  private Optional<Long> number(String key) {
    return field(key, Number.class).map(Number::longValue);
  }

  private List<String> names(String key) {
    List<?> names = field(key, List.class).orElse(List.of());
    return names.stream().map(String::valueOf).toList();
  }

  private Map<String, Object> map(String key) {
    Map<?, ?> map = field(key, Map.class).orElse(Map.of());
    return byName(map);
  }

  private Map<String, Object> byName(Map<?, ?> map) {
    Map<String, Object> named = new TreeMap<>();
    map.forEach(
        (name, part) -> {
          if (part == null) {
            throw malformed("no value for '" + name + "'");
          }
          named.put(String.valueOf(name), part);
        });
    return named;
  }

  private HistoryFormatException malformed(String what) {
    return new HistoryFormatException(
        source, line, "the event " + operation.f() + " of the nemesis has " + what);
  }
}
