package org.ordeal.remoting;

import java.lang.ref.Cleaner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.ResponseCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request and the chance to answer it, once. Thread-safe. */
public final class Exchange {
  private static final Logger log = LoggerFactory.getLogger(Exchange.class);

  /** Frees the memory of a request that is dropped without an answer. */
  private static final Cleaner CLEANER = Cleaner.create();

  /** Bytes in memory for each byte of text that is parsed into maps or trees, at worst. */
  public static final int PARSED_BYTES = 24;

  private static final int REQUEST_BYTES = 768;
  private static final int FIELD_BYTES = 128;

  private final MemoryBudget budget;
  private final AtomicLong reserved;
  private final Cleaner.Cleanable release;
  private final Command request;
  private final Peer peer;
  private final AtomicBoolean answered = new AtomicBoolean();

  Exchange(Command request, Peer peer, MemoryBudget budget) {
    var bytes = new AtomicLong();
    this.request = request;
    this.peer = peer;
    this.budget = budget;
    this.reserved = bytes;
    this.release = CLEANER.register(this, () -> budget.release(bytes.get()));
  }

  /** Serves a request that has just arrived, if there is memory for it. */
  void admit(RequestHandler handler) {
    serve(
        _ -> {
          var bytes = REQUEST_BYTES + (request.body() == null ? 0 : 2L * request.body().length);
          for (var field : request.fields().entrySet()) {
            long length = (long) field.getKey().length() + field.getValue().length();
            bytes += FIELD_BYTES + (length > FIELD_BYTES ? PARSED_BYTES * length : length);
          }
          reserve(bytes + 2L * String.valueOf(request.remark()).length());
          handler.handle(this);
        });
  }

  /**
   * Counts memory that this request holds until its answer. Call it before anything is changed.
   *
   * @throws BadRequestException with SYSTEM_BUSY where the server has none left
   */
  public void reserve(long bytes) throws BadRequestException {
    if (!budget.take(bytes)) {
      throw new BadRequestException(
          ResponseCode.SYSTEM_BUSY,
          "[NOT_STORED] Too many requests wait for their answer: try again.");
    }
    reserved.addAndGet(bytes);
  }

  /** Returns whether the server has the memory to let this request wait long. */
  public boolean mayWait() {
    return budget.isHalfFree();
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
    release.clean();
    if (answered.compareAndSet(false, true) && !request.isOneWay()) {
      peer.send(answer.withOpaque(request.opaque()));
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
      reply(e.answer());
    } catch (Exception e) {
      log.error("Request {} of {} failed here.", request.code(), peer, e);
      reply(ResponseCode.SYSTEM_ERROR, "[OUTCOME_UNKNOWN] The broker failed while serving: " + e);
    }
  }
}
