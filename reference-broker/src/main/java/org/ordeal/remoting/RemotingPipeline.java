package org.ordeal.remoting;

import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Handlers of the connections of one server or client, and the state that they share.
 *
 * @param budget one permit for each byte that half-received large frames may take together
 * @param requests for requests that have no answer yet
 * @param buffers for unsent frames, and for received bytes outside {@code budget}
 */
record RemotingPipeline(
    Limits limits,
    RequestHandler handler,
    Semaphore budget,
    MemoryBudget requests,
    MemoryBudget buffers,
    LogThrottle warnings) {
  private static final int MAX_FLUSHES = 64;

  RemotingPipeline(Limits limits, RequestHandler handler) {
    this(
        limits,
        handler,
        new Semaphore(limits.partialFrameBytes()),
        new MemoryBudget(),
        new MemoryBudget(),
        new LogThrottle());
  }

  /** Adds the handlers to a new connection, and returns its peer. */
  Peer install(Channel channel) {
    var peer = new Peer(channel, buffers);
    var backpressure = new Backpressure(limits);
    channel
        .pipeline()
        .addLast(
            // Answers that are ready together leave with one system call.
            new FlushConsolidationHandler(MAX_FLUSHES, true),
            new IdleStateHandler(0, 0, limits.idleTime().toMillis(), TimeUnit.MILLISECONDS),
            backpressure,
            new FrameEncoder(),
            new FrameDecoder(limits, budget, buffers, backpressure),
            new Dispatcher(this, peer));
    return peer;
  }
}
