package org.ordeal.remoting;

import java.util.Map;
import org.ordeal.remoting.protocol.BadRequestException;

/** Serves requests. */
@FunctionalInterface
public interface RequestHandler {
  /**
   * Serves one request, now or later: {@link Exchange#reply} is to be called once, on any thread.
   * Runs on the connection's event loop and must not block.
   *
   * @throws BadRequestException answered with its code and message
   * @throws Exception any other is a fault of ours, answered {@code SYSTEM_ERROR}, outcome unknown
   */
  void handle(Exchange exchange) throws Exception;

  /** Wraps a handler whose refusals carry these fields, as those of Apache's broker do. */
  static RequestHandler refusingWith(Map<String, String> fields, RequestHandler handler) {
    return exchange -> {
      try {
        handler.handle(exchange);
      } catch (BadRequestException e) {
        exchange.reply(e.answer(fields));
      }
    };
  }
}
