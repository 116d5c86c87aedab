package org.ordeal.history;

import org.ordeal.history.text.Labeled;

/** The four kinds of event in a history. */
public enum OperationType implements Labeled {
  /** A process begins an operation. */
  INVOKE,
  /** The operation certainly took effect, between its invocation and now. */
  OK,
  /** The operation certainly had no effect. */
  FAIL,
  /** The operation may have taken effect, may take effect at any time later, or never. */
  INFO
}
