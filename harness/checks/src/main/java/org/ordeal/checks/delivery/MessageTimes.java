package org.ordeal.checks.delivery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.DeliveryOperations;

/** Positions in the history at which each message was sent, acknowledged and last seen. */
final class MessageTimes {

  private static final class Times {
    final long sentAt;
    long storedAt = -1;
    long seenAt = -1;

    Times(long sentAt) {
      this.sentAt = sentAt;
    }
  }

  private final Map<Object, Times> messages = new HashMap<>();
  private final Map<Integer, Times> open = new HashMap<>();

  void take(Operation operation, long position) {
    if (operation.byNemesis()) {
      return;
    }
    boolean ok = operation.type() == OperationType.OK;
    switch (operation.f()) {
      case LogOperations.SEND, LogOperations.APPEND -> {
        if (operation.type() == OperationType.INVOKE && operation.value() != null) {
          Times times = messages.computeIfAbsent(operation.value(), value -> new Times(position));
          open.put(operation.process(), times);
        } else {
          Times times = open.remove(operation.process());
          if (times != null && ok && times.storedAt < 0) {
            times.storedAt = position;
          }
        }
      }
      case LogOperations.POLL, LogOperations.DRAIN, DeliveryOperations.POP -> {
        if (ok && operation.value() instanceof List<?> pairs) {
          pairs.forEach(pair -> seen(pair, position));
        }
      }
      case DeliveryOperations.CONSUME -> seen(operation.value(), position);
      default -> {}
    }
  }

  private void seen(@Nullable Object entry, long position) {
    if (entry instanceof List<?> pair && pair.size() == 2) {
      Times times = messages.get(pair.get(1));
      if (times != null) {
        times.seenAt = position;
      }
    }
  }

  /** Returns the disappearance of a message that was acknowledged and is not there in the end. */
  Disappearance of(String value) {
    Times times = messages.getOrDefault(value, new Times(0));
    return new Disappearance(
        times.sentAt, Math.max(times.storedAt, times.sentAt), times.seenAt, Long.MAX_VALUE, value);
  }
}
