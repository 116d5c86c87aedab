package org.ordeal.replication;

import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.util.SPI;

/** Gives JRaft, and {@link PeerCalls}, clients that do not stay on a dead connection. */
@SPI(priority = 1) // before JRaft's own, which has 0
public final class PeerRpcFactory extends BoltRaftRpcFactory {

  /**
   * Unsent bytes at which bolt fails each further request to a peer, heartbeats included. JRaft
   * 1.4.1 sets 512 KiB, which is one full request, so a burst of sends cut a leader off from its
   * followers. This is more than the requests in flight ({@link RaftGroup}) can hold.
   */
  private static final int UNSENT_BYTES = 64 << 20;

  @Override
  public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
    var client =
        new PeerClient(
            new com.alipay.remoting.rpc.RpcClient() {
              @Override
              public void initWriteBufferWaterMark(int low, int high) {
                super.initWriteBufferWaterMark(UNSENT_BYTES / 2, UNSENT_BYTES);
              }
            });
    if (helper != null) {
      helper.config(client);
    }
    return client;
  }
}
