package org.ordeal.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The disk is full; nothing was written, and the same may be tried again later. */
public final class NoSpaceException extends IOException {
  public NoSpaceException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /**
   * Returns whether an error of the file system says ENOSPC or EDQUOT, which Java tells only by its
   * text.
   */
  public static boolean isNoSpace(IOException e) {
    var text = String.valueOf(e.getMessage());
    return e instanceof NoSpaceException
        || text.contains("No space left on device")
        || text.contains("Disk quota exceeded");
  }
}
