package org.ordeal.faults.disk.libc;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * System calls for mounting: directly, and through a set-uid helper that hands over a descriptor.
 */
public final class MountCalls {
  private static final int AF_UNIX = 1;
  private static final int SOCK_STREAM = 1;
  private static final int MSG_CMSG_CLOEXEC = 0x40000000;
  private static final int MSGHDR_BYTES = 56;
  private static final int CONTROL_BYTES = 32;

  private MountCalls() {}

  /** See {@code umount2(2)}. */
  public static int umount2(String path, int flags) {
    return Native.call("umount2", path, flags);
  }

  /** See {@code mount(2)}. Strings have one char for each byte. */
  public static int mount(String source, String target, String type, long flags, String options) {
    return Native.call("mount", source, target, type, flags, options);
  }

  /** Descriptor that a helper handed over, and its exit status. */
  public record PassedDescriptor(int descriptor, int exitStatus) {}

  /**
   * Runs a helper that sends one descriptor over a socket, whose number it finds in an environment
   * variable.
   *
   * @param command absolute path and arguments
   * @param variable the environment variable
   * @param environment the rest of its environment
   * @return the descriptor, or a negated error number
   */
  public static PassedDescriptor receiveDescriptor(
      List<String> command, String variable, Map<String, String> environment) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pair = arena.allocate(8, 4);

      int made = Native.call("socketpair", AF_UNIX, SOCK_STREAM, 0, pair);
      if (made < 0) {
        return new PassedDescriptor(made, -1);
      }
      int ours = pair.get(JAVA_INT, 0);
      int theirs = pair.get(JAVA_INT, 4);
      MemorySegment arguments = strings(arena, command);
      List<String> variables =
          new ArrayList<>(
              environment.entrySet().stream()
                  .map(e -> PathBytes.bytesOf(e.getKey() + "=" + e.getValue()))
                  .toList());
      variables.add(variable + "=" + theirs);
      MemorySegment pid = arena.allocate(JAVA_INT);
      int spawned =
          Native.call(
              "posix_spawn",
              pid,
              command.getFirst(),
              MemorySegment.NULL,
              MemorySegment.NULL,
              arguments,
              strings(arena, variables));
      Libc.close(theirs);
      if (spawned != 0) {
        Libc.close(ours);
        return new PassedDescriptor(-spawned, -1);
      }
      int descriptor = receive(arena, ours);
      Libc.close(ours);
      MemorySegment status = arena.allocate(JAVA_INT);
      int waited = Native.call("waitpid", pid.get(JAVA_INT, 0), status, 0);
      return new PassedDescriptor(
          descriptor, waited < 0 ? -1 : (status.get(JAVA_INT, 0) >> 8) & 0xff);
    }
  }

  private static MemorySegment strings(Arena arena, List<String> strings) {
    MemorySegment array =
        arena.allocate(ADDRESS.byteSize() * (strings.size() + 1), ADDRESS.byteSize());
    for (int i = 0; i < strings.size(); i++) {
      array.setAtIndex(ADDRESS, i, Native.string(arena, strings.get(i)));
    }
    return array;
  }

  /**
   * One message with a descriptor beside it (SCM_RIGHTS); the descriptor lies behind the control
   * header.
   */
  private static int receive(Arena arena, int socket) {
    MemorySegment data = arena.allocate(1);
    MemorySegment vector = arena.allocate(16, 8);
    vector.set(ADDRESS, 0, data);
    vector.set(JAVA_LONG, 8, 1);
    MemorySegment control = arena.allocate(CONTROL_BYTES, 8);
    MemorySegment message = arena.allocate(MSGHDR_BYTES, 8);
    message.set(ADDRESS, 16, vector);
    message.set(JAVA_LONG, 24, 1);
    message.set(ADDRESS, 32, control);
    message.set(JAVA_LONG, 40, CONTROL_BYTES);
    long received = Native.callLong("recvmsg", socket, message, MSG_CMSG_CLOEXEC);
    if (received < 0) {
      return (int) received;
    }
    return message.get(JAVA_LONG, 40) < 20 ? -Errno.EPERM : control.get(JAVA_INT, 16);
  }
}
