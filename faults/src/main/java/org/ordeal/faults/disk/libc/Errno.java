package org.ordeal.faults.disk.libc;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;

/**
 * Linux's error numbers, as far as a file system gives them (the same on x86-64 and arm64). Users
 * name them in faults, so {@link #number} reads the fields by reflection.
 */
public final class Errno {
  public static final int EPERM = 1;
  public static final int ENOENT = 2;
  public static final int EINTR = 4;
  public static final int EIO = 5;
  public static final int EAGAIN = 11;
  public static final int ENOMEM = 12;
  public static final int EACCES = 13;
  public static final int EBUSY = 16;
  public static final int EEXIST = 17;
  public static final int ENODEV = 19;
  public static final int ENOTDIR = 20;
  public static final int EISDIR = 21;
  public static final int EINVAL = 22;
  public static final int EMFILE = 24;
  public static final int EFBIG = 27;
  public static final int ENOSPC = 28;
  public static final int EROFS = 30;
  public static final int EMLINK = 31;
  public static final int ERANGE = 34;
  public static final int ENAMETOOLONG = 36;
  public static final int ENOSYS = 38;
  public static final int ENOTEMPTY = 39;
  public static final int ENODATA = 61;
  public static final int EOPNOTSUPP = 95;
  public static final int ECONNABORTED = 103;
  public static final int ENOTCONN = 107;
  public static final int ETIMEDOUT = 110;
  public static final int ESTALE = 116;
  public static final int EDQUOT = 122;

  private static final Map<Integer, String> NAMES = names();

  private Errno() {}

  /** The error's name, or {@code errno N}. */
  public static String name(int errno) {
    return NAMES.getOrDefault(errno, "errno " + errno);
  }

  /**
   * The number of a name such as {@code EIO}.
   *
   * @throws IllegalArgumentException if it is not known here
   */
  public static int number(String name) {
    try {
      return Errno.class.getField(name).getInt(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "There is no error \"" + name + "\"; EIO, ENOSPC, EROFS, EDQUOT are some.", e);
    }
  }

  private static Map<Integer, String> names() {
    Map<Integer, String> names = new HashMap<>();
    try {
      for (Field constant : Errno.class.getFields()) {
        names.put(constant.getInt(null), constant.getName());
      }
    } catch (IllegalAccessException e) {
      throw new AssertionError("The constants are public.", e);
    }
    return Map.copyOf(names);
  }
}
