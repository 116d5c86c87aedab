package org.ordeal.cluster.simulation.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.JavaBuild;

class TimerWheelShortcutIT {

  private static ClassNode wheel() throws IOException {
    String jar =
        JavaBuild.of(Systems.resolve("rocketmq:5.5.1", _ -> {})).orElseThrow().classPath().stream()
            .filter(one -> one.endsWith("rocketmq-store-5.5.1.jar"))
            .findFirst()
            .orElseThrow();
    try (ZipFile store = new ZipFile(jar)) {
      ClassNode type = new ClassNode();
      new ClassReader(
              store.getInputStream(
                  store.getEntry("org/apache/rocketmq/store/timer/TimerWheel.class")))
          .accept(type, 0);
      return type;
    }
  }

  private static long shortcuts(ClassNode type) {
    TimerWheelShortcut.adapt(type);
    return type.methods.stream()
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .filter(
            one -> one instanceof MethodInsnNode call && call.owner.endsWith("TimerWheelShortcut"))
        .count();
  }

  @Test
  void shouldShortenTheThreeLoopsOfThePublishedRelease() throws IOException {
    assertThat(shortcuts(wheel())).isEqualTo(3);
  }

  @Test
  void shouldLeaveAChangedLoopAlone() throws IOException {
    ClassNode fork = wheel();
    for (MethodNode method : fork.methods) {
      Stream.of(method.instructions.toArray())
          .filter(IincInsnNode.class::isInstance)
          .forEach(step -> method.instructions.insertBefore(step, new InsnNode(Opcodes.NOP)));
    }

    assertThat(shortcuts(fork)).isZero();
  }
}
