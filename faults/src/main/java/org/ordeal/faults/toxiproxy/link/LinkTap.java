package org.ordeal.faults.toxiproxy.link;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * An observer of one connection, called by one thread. It gets read-only views, which are valid
 * during the call only, and must not throw.
 */
public interface LinkTap {
  /** The address that the client has dialled, the ways on to both sides, and the tap's thread. */
  record LinkEnds(
      InetSocketAddress dialled,
      Consumer<byte[]> server,
      Consumer<byte[]> client,
      ScheduledExecutorService thread) {}

  /** Called first. If it returns true, only the bytes that the tap gives to the ends pass. */
  default boolean takesOver(LinkEnds ends) {
    return false;
  }

  /** Called when the client's connection has closed. */
  default void closed() {}

  /** Takes bytes that the client has written, before any toxic. */
  void request(ByteBuffer bytes);

  /** Takes bytes for the client that have passed all toxics. */
  void answer(ByteBuffer bytes);
}
