package org.ordeal.conformance.sequence;

import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

/** The random choices of a sequence. */
record RandomSource(SplittableRandom random) {

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int tries) {
    return below(tries) == 0;
  }

  @SafeVarargs
  final <T> T of(T... values) {
    return values[below(values.length)];
  }

  <T> T among(List<T> values) {
    return values.get(below(values.size()));
  }

  /** Returns a number from 1 to 2^bits + 1. Every other one is beside a power of two. */
  int size(int bits) {
    int power = 1 << below(bits + 1);
    return Math.max(1, oneIn(2) ? power + of(-1, 0, 1) : below(power));
  }

  String hex(int length) {
    byte[] bytes = new byte[length / 2 + 1];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes).substring(0, length);
  }
}
