package org.ordeal.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SniHandler;
import java.util.List;

/**
 * Tells TLS from plain frames by the first byte of a connection, then leaves the pipeline. A frame
 * that began with this byte would be longer than any that is accepted.
 */
final class TlsDetector extends ByteToMessageDecoder {
  /** First byte of a TLS handshake (RFC 8446, section 5.1). */
  private static final int HANDSHAKE = 22;

  private static final int MAX_HELLO_BYTES = 16 << 10;
  private static final long HANDSHAKE_MILLIS = 10_000;

  private final TlsMode mode;
  private final ServerCertificate certificate;

  TlsDetector(TlsMode mode, ServerCertificate certificate) {
    this.mode = mode;
    this.certificate = certificate;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    boolean encrypted = in.getByte(in.readerIndex()) == HANDSHAKE;
    if (encrypted ? mode == TlsMode.DISABLED : mode == TlsMode.ENFORCING) {
      in.skipBytes(in.readableBytes());
      var _ = context.close();
      return;
    }
    if (encrypted) {
      context
          .pipeline()
          .addAfter(
              context.name(), null, new SniHandler(certificate, MAX_HELLO_BYTES, HANDSHAKE_MILLIS));
    }
    context.pipeline().remove(this); // Hands what it has read to the next one.
  }
}
