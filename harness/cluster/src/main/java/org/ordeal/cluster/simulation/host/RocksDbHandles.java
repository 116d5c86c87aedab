package org.ordeal.cluster.simulation.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.ordeal.simulation.files.DiskModel;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.load.RewritingLoader;

/**
 * RocksDB, which each broker of Apache RocketMQ 5.5 opens whatever its settings. It is real, with
 * its own threads and clock. When its process is killed, it is closed without a last flush.
 */
public final class RocksDbHandles {

  private RocksDbHandles() {}

  /** Returns the jar of RocksDB in a class path. */
  public static Optional<Path> jarIn(List<Path> classPath) {
    return classPath.stream()
        .filter(
            jar ->
                String.valueOf(jar.getFileName()).matches("(rocksdbjni|rocketmq-rocksdb)-.*\\.jar"))
        .findFirst();
  }

  /** Returns a name that the copies of a jar have in common. */
  public static String versionOf(Path jar) {
    return jar.getFileName() + " " + jar.toFile().length();
  }

  /**
   * Returns a loader of a jar. It has found the name of the library, which takes a child process.
   */
  static ClassLoader loaderOf(Path jar) {
    ClassLoader loader = new RewritingLoader(List.of(jar), RocketmqPolicy.BUILD);
    try {
      loader
          .loadClass("org.rocksdb.util.Environment")
          .getMethod("getJniLibraryName", String.class)
          .invoke(null, "rocksdb");
    } catch (ReflectiveOperationException | LinkageError unusable) {
      // The build will say itself why RocksDB does not load.
    }
    return loader;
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

  /** A fork may keep data there without a setting that Ordeal knows. */
  private static void noteData(AutoCloseable database) throws ReflectiveOperationException {
    Class<?> type = database.getClass();
    Mounts.TrialPath place = Mounts.find((String) type.getMethod("getName").invoke(database));
    DiskModel disk = place == null ? null : place.disk();
    if (place != null
        && disk != null
        && (Long) type.getMethod("getLatestSequenceNumber").invoke(database) > 0) {
      disk.bypassed(place.path());
    }
  }

  private static void abandon(AutoCloseable database) throws IOException {
    Class<?> type = database.getClass();
    try (database) {
      if ((Boolean) type.getMethod("isOwningHandle").invoke(database)) {
        noteData(database);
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
