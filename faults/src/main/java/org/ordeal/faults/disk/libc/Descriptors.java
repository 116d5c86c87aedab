package org.ordeal.faults.disk.libc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The share of this process's descriptors that programs may use up by files that they have open.
 * The rest is for commits, write-back and the control port, which must go on.
 *
 * @param limit descriptors from this number on are the reserve
 */
public record Descriptors(int limit) {
  private static final int RESERVE = 128;
  private static final String OPEN_FILES = "Max open files";

  /** Reads the limit of this process as it is now. */
  public static Descriptors ofThisProcess() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
      if (line.startsWith(OPEN_FILES)) {
        String soft = line.substring(OPEN_FILES.length()).strip().split("\\s+", 2)[0];
        if (!soft.equals("unlimited")) {
          long all = Math.min(Integer.MAX_VALUE, Long.parseLong(soft));
          return new Descriptors((int) Math.max(all / 2, all - RESERVE));
        }
      }
    }
    return new Descriptors(Integer.MAX_VALUE);
  }

  /** Returns whether a descriptor belongs to the reserve. */
  public boolean reserved(int descriptor) {
    return descriptor >= limit;
  }
}
