package org.ordeal.faults.disk.libc;

import java.io.IOException;

/** A system call failed, or a file system operation is to be answered with this error. */
public final class ErrnoException extends IOException {

  private final int errno;

  public ErrnoException(int errno, String what) {
    super(what + ": " + Errno.name(errno));
    this.errno = errno;
  }

  /** It is an answer, often an expected one: where it came from is in the message. */
  @Override
  public Throwable fillInStackTrace() {
    return this;
  }

  /** The error's number, positive. */
  public int errno() {
    return errno;
  }

  /**
   * Returns the result of a call on a path ({@link PathBytes}), or throws it if it is a negated
   * errno.
   */
  public static long check(long result, String action, String path) throws ErrnoException {
    if (result < 0) {
      throw new ErrnoException((int) -result, action + " " + PathBytes.display(path));
    }
    return result;
  }
}
