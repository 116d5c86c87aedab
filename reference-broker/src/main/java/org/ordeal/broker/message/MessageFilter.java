package org.ordeal.broker.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.Replica.TagFilter;
import org.ordeal.selector.InvalidSelectorException;
import org.ordeal.selector.Selector;

/**
 * Messages that a subscription includes: by the hash of their tag, which the queue's index has, or
 * by a condition on their properties, for which the messages themselves are read.
 *
 * @param selector null where the tags decide
 */
public record MessageFilter(TagFilter tags, @Nullable Selector selector) {
  /** Includes every message. */
  public static final MessageFilter ALL = new MessageFilter(TagFilter.ALL, null);

  private static final String TAG = "TAG";
  private static final String SQL = "SQL92";

  /** Reads that one fetch may take to find a message that matches. */
  private static final int MAX_READS = 32;

  /**
   * Reads a subscription.
   *
   * @param type {@code TAG}, {@code SQL92}, or absent for tags
   * @param selectors whether the broker's settings allow SQL92 (enablePropertyFilter)
   */
  public static MessageFilter parse(
      @Nullable String expression, @Nullable String type, boolean selectors)
      throws BadRequestException {
    if (type == null || type.isEmpty() || type.equals(TAG)) {
      return new MessageFilter(tags(expression), null);
    }
    if (!type.equals(SQL) || !selectors) {
      throw new BadRequestException(
          selectors ? ResponseCode.SUBSCRIPTION_PARSE_FAILED : ResponseCode.SYSTEM_ERROR,
          "The broker does not support consumer to filter message by " + type);
    }
    try {
      return new MessageFilter(TagFilter.ALL, Selector.parse(expression == null ? "" : expression));
    } catch (InvalidSelectorException e) {
      throw new BadRequestException(
          ResponseCode.SUBSCRIPTION_PARSE_FAILED,
          "parse the consumer's subscription failed: " + e.getMessage());
    }
  }

  /** Reads an expression over tags: {@code *}, or {@code A || B}. */
  private static TagFilter tags(@Nullable String expression) throws BadRequestException {
    if (expression == null || expression.isEmpty() || expression.equals("*")) {
      return TagFilter.ALL;
    }
    var hashes =
        tagNames(expression).stream().map(tag -> (long) tag.hashCode()).collect(Collectors.toSet());
    // As with Apache's: of a blank tag there are no messages, and "||" is no expression.
    if (hashes.isEmpty() && !expression.isBlank()) {
      throw new BadRequestException(
          ResponseCode.SUBSCRIPTION_PARSE_FAILED, "parse the consumer's subscription failed");
    }
    return hashes::contains;
  }

  /** Returns the tags of {@code A || B}. */
  public static List<String> tagNames(String expression) {
    return Arrays.stream(expression.split("\\|\\|"))
        .filter(tag -> !tag.isBlank())
        .map(String::strip)
        .toList();
  }

  /** Reads messages like {@link Replica#fetch}. */
  public Fetch fetch(
      Replica replica, String topic, int queueId, long offset, int maxMessages, int maxBytes)
      throws BadRequestException {
    var found = selected(replica.fetch(topic, queueId, offset, maxMessages, maxBytes, tags));
    for (int read = 1;
        read < MAX_READS
            && selector != null
            && found.status() == Fetch.Status.NO_MATCHED_MESSAGE
            && found.nextOffset() < found.maxOffset();
        read++) {
      found =
          selected(replica.fetch(topic, queueId, found.nextOffset(), maxMessages, maxBytes, tags));
    }
    return found;
  }

  private Fetch selected(Fetch found) throws BadRequestException {
    if (selector == null || found.status() != Fetch.Status.FOUND) {
      return found;
    }
    var kept = new ArrayList<byte[]>();
    for (var message : StoredMessage.split(found.messages())) {
      if (selector.matches(StoredMessage.decode(message).properties())) {
        kept.add(message);
      }
    }
    return new Fetch(
        kept.isEmpty() ? Fetch.Status.NO_MATCHED_MESSAGE : Fetch.Status.FOUND,
        StoredMessage.join(kept),
        kept.size(),
        found.nextOffset(),
        found.minOffset(),
        found.maxOffset());
  }
}
