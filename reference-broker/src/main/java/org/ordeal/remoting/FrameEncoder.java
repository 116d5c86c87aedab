package org.ordeal.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageEncoder;
import java.io.IOException;
import java.util.List;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.HeaderCodec;

/** Turns commands into frames; bodies are not copied. */
final class FrameEncoder extends MessageToMessageEncoder<Command> {
  @Override
  protected void encode(ChannelHandlerContext ctx, Command command, List<Object> out)
      throws IOException {
    var body = command.body();
    int bodyLength = body == null ? 0 : body.length;
    ByteBuf head = ctx.alloc().buffer(256);
    try {
      head.writeLong(0);
      HeaderCodec.encode(command, head);
      int headerLength = head.writerIndex() - 8;
      head.setInt(0, 4 + headerLength + bodyLength);
      head.setInt(4, headerLength); // The first byte stays 0, for JSON.
    } catch (Exception e) {
      head.release();
      throw e;
    }
    out.add(bodyLength == 0 ? head : Unpooled.wrappedBuffer(head, Unpooled.wrappedBuffer(body)));
  }
}
