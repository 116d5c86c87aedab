package org.ordeal.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class FrameBudgetTest {
  @Test
  void shouldNotReadAConnectionWhoseFrameExceedsTheBudget() {
    var pipeline = new RemotingPipeline(Limits.DEFAULT, _ -> {});
    var channels = new ArrayList<EmbeddedChannel>();
    var asksForMore = new ArrayList<Boolean>();
    for (var i = 0; i < 4; i++) {
      var asked = new AtomicBoolean();
      var channel =
          new EmbeddedChannel(
              new ChannelDuplexHandler() {
                @Override
                public void read(ChannelHandlerContext context) {
                  asked.set(true);
                }
              });
      channels.add(channel);
      pipeline.install(channel);
      asked.set(false);
      channel.writeInbound(Unpooled.buffer().writeInt(16 << 20).writeInt(2));
      asksForMore.add(asked.get());
    }
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);

    assertThat(asksForMore).containsExactly(true, true, true, false);
    assertThat(pipeline.budget().availablePermits()).isEqualTo(Limits.DEFAULT.partialFrameBytes());
  }
}
