package org.ordeal.history.messages;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** The form of an HdrHistogram in results: compressed, in Base64. */
final class EncodedHistograms {
  private EncodedHistograms() {}

  static String encode(Histogram histogram) {
    ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoCompressedByteBuffer(buffer);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
  }

  static Histogram decode(String encoded) {
    try {
      return Histogram.fromString(encoded);
    } catch (DataFormatException corrupt) {
      throw new IllegalArgumentException("A histogram of the results is corrupt.", corrupt);
    }
  }
}
