package org.ordeal.workloads.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyDecoder;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.netty.ResponseFuture;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/**
 * Apache's remoting client with an {@link AnswerGuard}, which also learns of frames that cannot be
 * decoded. Apache's own decoder only closes the connection, as if the network had failed.
 */
final class GuardedRemoting extends NettyRemotingClient {

  /** The limit of Apache's decoder. */
  private static final int MAX_FRAME_BYTES = 16 << 20;

  private final AnswerGuard guard;

  GuardedRemoting(NettyClientConfig config, AnswerGuard guard) {
    super(config);
    this.guard = guard;
    registerRPCHook(guard);
  }

  @Override
  public CompletableFuture<ResponseFuture> invokeImpl(
      Channel channel, RemotingCommand request, long timeoutMillis) {
    ChannelPipeline pipeline = channel.pipeline();
    // Netty's own lock: no request is written, and no handler removed, during the replacement.
    synchronized (pipeline) {
      if (pipeline.get(NettyDecoder.class) != null) {
        pipeline.replace(NettyDecoder.class, "frames", new FrameDecoder());
      }
    }
    return super.invokeImpl(channel, request, timeoutMillis);
  }

  private final class FrameDecoder extends LengthFieldBasedFrameDecoder {

    FrameDecoder() {
      super(MAX_FRAME_BYTES, 0, Integer.BYTES, 0, Integer.BYTES);
    }

    @Override
    protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
      ByteBuf frame = null;
      try {
        frame = (ByteBuf) super.decode(context, in);
        return frame == null ? null : RemotingCommand.decode(frame);
      } catch (TooLongFrameException tooLong) {
        // It need not be garbled: the list of topics of a large cluster exceeds the limit.
        RemotingHelper.closeChannel(context.channel());
      } catch (RemotingCommandException | RuntimeException garbled) {
        guard.reportFrame(
            RemotingHelper.parseChannelRemoteAddr(context.channel()),
            "its header cannot be decoded (%s)".formatted(garbled.getClass().getSimpleName()));
        RemotingHelper.closeChannel(context.channel());
      } finally {
        if (frame != null) {
          frame.release();
        }
      }
      return null;
    }
  }
}
