package org.ordeal.remoting.protocol;

/** Format of a frame's header; an answer uses the format of its request. */
public enum HeaderFormat {
  JSON,
  ROCKETMQ;

  /** Reads the first byte of the second word of a frame. */
  public static HeaderFormat of(byte code) throws CorruptFrameException {
    return switch (code) {
      case 0 -> JSON;
      case 1 -> ROCKETMQ;
      default ->
          throw new CorruptFrameException("A frame tells the unknown header format " + code + ".");
    };
  }
}
