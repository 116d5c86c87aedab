package org.ordeal.cluster.simulation.host;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.LLOAD;
import static org.ordeal.simulation.files.WatchedMemory.PAGE;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.ordeal.simulation.files.WatchedMemory;
import org.ordeal.simulation.kernel.SimulatedProcess;

/**
 * Lets three loops of Apache's {@code TimerWheel} skip the rounds in which they would do nothing.
 * They walk through its 38 MB, one of them byte by byte and every second. Their bodies stay as they
 * are, and no thread can switch inside them. A loop with another fingerprint, as in a fork, is left
 * alone.
 */
public final class TimerWheelShortcut {

  /** The system property of a worker that turns this shortcut off. */
  public static final String DISABLED = "ordeal.simulation.noShortcuts";

  private static final String WHEEL = "org/apache/rocketmq/store/timer/TimerWheel";
  private static final Map<String, Integer> FINGERPRINTS =
      Map.of("flush", -560_248_254, "getAllNum", 1_041_059_671, "checkPhyPos", 83_623_680);
  private static final int SLOT_BYTES = 32;
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(PAGE);

  /** The wheels of one process, by the buffer in which each is kept. */
  private final IdentityHashMap<ByteBuffer, WheelPages> wheels = new IdentityHashMap<>();

  /** The pages of a wheel that may differ from its file, and those that may hold something. */
  private record WheelPages(WatchedMemory memory, BitSet unflushed, BitSet used) {}

  private TimerWheelShortcut() {}

  static void adapt(ClassNode type) {
    if (type.name.equals(WHEEL)) {
      type.methods.stream()
          .filter(method -> FINGERPRINTS.containsKey(method.name))
          .forEach(TimerWheelShortcut::adapt);
    }
  }

  private static void adapt(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof IincInsnNode step
          && step.getNext() instanceof JumpInsnNode back
          && Objects.equals(FINGERPRINTS.get(method.name), fingerprint(back))) {
        method.instructions.insert(step, skip(method.name, step.var).instructions);
      }
    }
  }

  private static int fingerprint(JumpInsnNode back) {
    StringBuilder loop = new StringBuilder();
    for (AbstractInsnNode at = back.label; at != null && !at.equals(back); at = at.getNext()) {
      if (at.getOpcode() >= 0) {
        loop.append(at.getOpcode()).append(operand(at)).append(' ');
      }
    }
    return loop.toString().hashCode();
  }

  private static Object operand(AbstractInsnNode instruction) {
    return switch (instruction) {
      case VarInsnNode variable -> variable.var;
      case IntInsnNode number -> number.operand;
      case IincInsnNode step -> step.var + "+" + step.incr;
      case LdcInsnNode constant -> constant.cst;
      case FieldInsnNode field -> field.name;
      case MethodInsnNode call -> call.name;
      default -> "";
    };
  }

  /** Returns code that moves a loop's counter on to the next round that may do something. */
  private static MethodNode skip(String method, int counter) {
    String self = Type.getInternalName(TimerWheelShortcut.class);
    MethodNode code = new MethodNode();
    code.visitVarInsn(ILOAD, counter);
    code.visitVarInsn(ALOAD, 0);
    code.visitFieldInsn(GETFIELD, WHEEL, "byteBuffer", "Ljava/nio/ByteBuffer;");
    if (method.equals("flush")) {
      code.visitVarInsn(ALOAD, 0);
      code.visitFieldInsn(GETFIELD, WHEEL, "mappedByteBuffer", "Ljava/nio/MappedByteBuffer;");
      code.visitMethodInsn(
          INVOKESTATIC,
          self,
          "nextDifference",
          "(ILjava/nio/ByteBuffer;Ljava/nio/ByteBuffer;)I",
          false);
    } else {
      code.visitVarInsn(ILOAD, counter - 1); // the first slot
      code.visitVarInsn(LLOAD, 1); // its time
      code.visitMethodInsn(
          INVOKESTATIC, self, "nextUsedSlot", "(ILjava/nio/ByteBuffer;IJ)I", false);
    }
    code.visitVarInsn(ISTORE, counter);
    return code;
  }

  private static WheelPages pagesOf(ByteBuffer wheel) {
    WheelPages pages =
        SimulatedProcess.current()
            .service(TimerWheelShortcut.class, TimerWheelShortcut::new)
            .wheels
            .computeIfAbsent(wheel, TimerWheelShortcut::watch);
    BitSet written = pages.memory().written();
    pages.unflushed().or(written);
    pages.used().or(written);
    written.clear();
    return pages;
  }

  private static WheelPages watch(ByteBuffer wheel) {
    WatchedMemory memory = WatchedMemory.of(wheel);
    memory.written().set(0, Math.ceilDiv(wheel.capacity(), PAGE));
    return new WheelPages(memory, new BitSet(), new BitSet());
  }

  /** Returns the first position from a given one on at which a wheel differs from its file. */
  public static int nextDifference(int from, ByteBuffer wheel, ByteBuffer file) {
    BitSet unflushed = pagesOf(wheel).unflushed();
    for (int page = unflushed.nextSetBit(from / PAGE);
        page >= 0;
        page = unflushed.nextSetBit(page)) {
      int start = Math.max(from, page * PAGE);
      int length = Math.min(wheel.capacity(), (page + 1) * PAGE) - start;
      int differs = wheel.slice(start, length).mismatch(file.slice(start, length));
      if (differs >= 0) {
        return start + differs;
      }
      unflushed.clear(page); // the loop has copied all that lies before
    }
    return wheel.capacity();
  }

  /**
   * Returns the first round from a given one on whose slot may hold a time. Round {@code i} looks
   * at the slot {@code (first + i) % slots}, and ignores it unless it holds the time of that round.
   */
  public static int nextUsedSlot(int from, ByteBuffer wheel, int first, long firstMillis) {
    int slots = wheel.capacity() / SLOT_BYTES;
    if (firstMillis < 1L << 33) {
      return from; // the time of a round could be zero, as in an empty slot
    }
    BitSet used = pagesOf(wheel).used();
    int round = from;
    while (round < slots) {
      int slot = (first + round) % slots;
      int page = slot * SLOT_BYTES / PAGE;
      int length = Math.min(PAGE, wheel.capacity() - page * PAGE);
      if (used.get(page)
          && wheel.slice(page * PAGE, length).mismatch(ZEROS.slice(0, length)) >= 0) {
        return round;
      }
      used.clear(page);
      int next = used.nextSetBit(page);
      round += (next < 0 ? slots : next * (PAGE / SLOT_BYTES)) - slot;
    }
    return round;
  }
}
