package org.ordeal.remoting;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.CorruptFrameException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Last handler of a connection: hands requests to the handler and answers to who waits. */
final class Dispatcher extends SimpleChannelInboundHandler<Command> {
  private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

  private final RemotingPipeline pipeline;
  private final Peer peer;

  Dispatcher(RemotingPipeline pipeline, Peer peer) {
    this.pipeline = pipeline;
    this.peer = peer;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, Command command) {
    if (command.isAnswer()) {
      peer.answered(command);
      return;
    }

    new Exchange(command, peer, pipeline.requests()).admit(pipeline.handler());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    var root =
        cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
    if (root instanceof CorruptFrameException) {
      if (pipeline.warnings().allows()) {
        log.warn("Closing the connection of {}: {}", peer, root.getMessage());
      }
    } else if (root instanceof IOException) {
      log.debug("The connection of {} broke: {}", peer, root.getMessage());
    } else {
      log.error("Closing the connection of {} after a fault of ours.", peer, root);
    }
    var _ = ctx.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    peer.failPending();
    ctx.fireChannelInactive();
  }
}
