package org.ordeal.cluster.simulation.host;

import java.io.IOException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.ordeal.simulation.kernel.SimulatedProcess;

/**
 * RocksDB, which each broker of Apache RocketMQ 5.5 opens whatever its settings. It is real, with
 * its own threads and clock. When its process is killed, it is closed without a last flush.
 */
public final class RocksDbHandles {

  private RocksDbHandles() {}

  /** Loads the native library outside a trial, since its initializer waits for a child process. */
  static void loadLibrary(ClassLoader loader) {
    try {
      Class.forName("org.rocksdb.RocksDB", true, loader).getMethod("loadLibrary").invoke(null);
    } catch (ReflectiveOperationException | LinkageError none) {
      // The build has no RocksDB, or will say itself why it does not load.
    }
  }

  static void adapt(ClassNode type) {
    if (type.name.startsWith("org/rocksdb/")) {
      return;
    }
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (instruction instanceof MethodInsnNode call
            && call.owner.equals("org/rocksdb/RocksDB")
            && call.name.equals("open")) {
          method.instructions.insert(
              call,
              new MethodInsnNode(
                  Opcodes.INVOKESTATIC,
                  Type.getInternalName(RocksDbHandles.class),
                  "opened",
                  "(Ljava/lang/AutoCloseable;)V"));
          method.instructions.insert(call, new InsnNode(Opcodes.DUP));
        }
      }
    }
  }

  /** Follows each {@code RocksDB.open}. */
  public static void opened(AutoCloseable database) {
    SimulatedProcess.current().own(() -> abandon(database));
  }

  private static void abandon(AutoCloseable database) throws IOException {
    Class<?> type = database.getClass();
    try (database) {
      if ((Boolean) type.getMethod("isOwningHandle").invoke(database)) {
        Class<?> options = type.getClassLoader().loadClass("org.rocksdb.MutableDBOptions");
        Object builder = options.getMethod("builder").invoke(null);
        builder
            .getClass()
            .getMethod("setAvoidFlushDuringShutdown", boolean.class)
            .invoke(builder, true);
        Object built = builder.getClass().getMethod("build").invoke(builder);
        type.getMethod("setDBOptions", options).invoke(database, built);
      }
    } catch (Exception failed) {
      throw new IOException("RocksDB could not be closed.", failed);
    }
  }
}
