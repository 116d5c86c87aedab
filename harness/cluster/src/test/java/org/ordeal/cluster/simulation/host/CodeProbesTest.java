package org.ordeal.cluster.simulation.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.ordeal.cluster.systems.CodePlace;

class CodeProbesTest {
  private static final String NAME = Sample.class.getName().replace('.', '/');

  /** Has two conditions on one line. */
  public static final class Sample implements IntUnaryOperator {
    @Override
    public int applyAsInt(int number) {
      return number > 0 && number % 2 == 0 ? 1 : 0;
    }
  }

  private static IntUnaryOperator load(Set<String> watched)
      throws IOException, ReflectiveOperationException {
    ClassNode type = new ClassNode();
    new ClassReader(NAME).accept(type, ClassReader.SKIP_FRAMES);
    new WatchingPolicy(watched).adapt(type);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    type.accept(writer);
    Class<?> loaded =
        MethodHandles.lookup().defineHiddenClass(writer.toByteArray(), true).lookupClass();
    var sample = (IntUnaryOperator) loaded.getConstructor().newInstance();
    var _ = CodeProbes.take();
    return sample;
  }

  private static List<Integer> branches(IntUnaryOperator sample, int number, int result) {
    assertThat(sample.applyAsInt(number)).isEqualTo(result);
    return CodeProbes.take().stream().map(CodePlace::branch).toList();
  }

  @Test
  void shouldTellTheConditionsOfOneLineApart() throws Exception {
    IntUnaryOperator sample = load(Set.of(NAME));

    assertThat(branches(sample, -1, 0)).containsExactly(0, 3, 4);
    assertThat(branches(sample, 1, 0)).containsExactly(0, 1, 3, 4);
    assertThat(branches(sample, 2, 1)).containsExactly(0, 1, 2, 4);
  }

  @Test
  void shouldRecordNothingOfAClassThatIsNotWatched() throws Exception {
    assertThat(branches(load(Set.of("another/Class")), 2, 1)).isEmpty();
  }
}
