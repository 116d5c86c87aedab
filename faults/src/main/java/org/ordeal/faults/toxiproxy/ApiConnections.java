package org.ordeal.faults.toxiproxy;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ordeal.faults.toxiproxy.ToxiproxyApi.ApiRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes HTTP requests in, has each carried out by a thread of its own, and sends the answer.
 *
 * <p>One connection's requests are carried out one after the other.
 */
final class ApiConnections extends ChannelInitializer<Channel> {
  private static final Logger log = LoggerFactory.getLogger(ApiConnections.class);
  private static final int MAX_BODY_BYTES = 16 << 20;
  private static final int MAX_PIPELINED = 64;

  private final ToxiproxyApi api;

  ApiConnections(ToxiproxyApi api) {
    this.api = api;
  }

  @Override
  protected void initChannel(Channel channel) {
    channel
        .pipeline()
        .addLast(
            new HttpServerCodec(),
            new HttpServerKeepAliveHandler(),
            new HttpObjectAggregator(MAX_BODY_BYTES),
            new Requests());
  }

  /** One connection to the API. Runs on its event loop, but for the work itself. */
  private final class Requests extends SimpleChannelInboundHandler<FullHttpRequest> {
    /** Has a thread only while it has work. A request too many closes the connection. */
    private final Executor worker =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_PIPELINED),
            Thread.ofVirtual().name("toxiproxy-api").factory());

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      String userAgent = request.headers().get(HttpHeaderNames.USER_AGENT, "");
      byte[] body = ByteBufUtil.getBytes(request.content());
      String path;
      try {
        path = new QueryStringDecoder(request.uri()).path();
      } catch (IllegalArgumentException e) {
        path = "";
      }
      if (request.decoderResult().isFailure() || !path.startsWith("/")) {
        reply(context, ToxiproxyApi.text(400, "400 Bad Request"));
        EventLoops.close(context.channel());
        return;
      }
      var asked = new ApiRequest(request.method().name(), path, userAgent, body);
      worker.execute(() -> reply(context, answer(asked)));
    }

    private FullHttpResponse answer(ApiRequest asked) {
      try {
        return api.handle(asked);
      } catch (RuntimeException e) {
        log.error("the request {} {} failed", asked.method(), asked.path(), e);
        return ToxiproxyApi.text(500, "the server failed: " + e);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      log.debug("connection to the API broke", cause);
      EventLoops.close(context.channel());
    }
  }

  /** Sends an answer. The codec leaves out what HEAD and the status 204 must not have. */
  private static void reply(ChannelHandlerContext context, FullHttpResponse response) {
    HttpUtil.setContentLength(response, response.content().readableBytes());
    var _ = context.writeAndFlush(response);
  }
}
