package org.ordeal.remoting;

import java.util.concurrent.atomic.AtomicBoolean;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.ResponseCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request and the chance to answer it, once. Thread-safe. */
public final class Exchange {
  private static final Logger log = LoggerFactory.getLogger(Exchange.class);

  private final Command request;
  private final Peer peer;
  private final AtomicBoolean answered = new AtomicBoolean();

  Exchange(Command request, Peer peer) {
    this.request = request;
    this.peer = peer;
  }

  public Command request() {
    return request;
  }

  public Fields fields() {
    return Fields.of(request);
  }

  /** Returns who asked. */
  public Peer peer() {
    return peer;
  }

  /** Sends the answer; later calls, and answers to one-way requests, go nowhere. */
  public void reply(Command answer) {
    if (answered.compareAndSet(false, true) && !request.isOneWay()) {
      peer.send(answer.withOpaque(request.opaque(), request.format()));
    }
  }

  public void reply(int code, String remark) {
    reply(Command.answer(code, remark));
  }

  /** Runs a handler on this thread, and answers with the error if it throws. */
  public void serve(RequestHandler handler) {
    try {
      handler.handle(this);
    } catch (BadRequestException e) {
      reply(e.code(), e.message());
    } catch (Exception e) {
      log.error("Request {} of {} failed here.", request.code(), peer, e);
      reply(ResponseCode.SYSTEM_ERROR, "[OUTCOME_UNKNOWN] The broker failed while serving: " + e);
    }
  }
}
