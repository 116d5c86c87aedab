package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * The libraries that a release leaves out are not needed by Apache's clients or by mqadmin. A JVM
 * notices a missing class only when the code that names it runs, so this test reads the code.
 */
class ApacheLibrariesTest {

  private static final String APACHE = "org/apache/rocketmq/";
  private static final ClassLoader LOADER = ApacheLibrariesTest.class.getClassLoader();

  @Test
  void shouldLackNothingThatClientsOrMqadminRun() {
    assertThat(classesThatLackALibrary(_ -> false))
        .containsExactlyInAnyOrder(
            // The two commands of mqadmin that read a broker's RocksDB files.
            "ExportMetadataInRocksDBCommand",
            "RocksDBConfigToJsonCommand",
            "AbstractRocksDBStorage",
            "ConfigHelper",
            "ConfigRocksDBStorage",
            // Only a broker creates it.
            "RemotingMetricsManager");
  }

  @Test
  void shouldNoticeALibraryThatIsLeftOut() {
    assertThat(classesThatLackALibrary(name -> name.startsWith("org/apache/commons/collections/")))
        .contains("DefaultMQPushConsumerImpl", "GetConsumerConfigSubCommand");
  }

  private static Set<String> classesThatLackALibrary(Predicate<String> leftOut) {
    Deque<String> waiting =
        new ArrayDeque<>(
            List.of(
                APACHE + "tools/command/MQAdminStartup",
                APACHE + "client/producer/TransactionMQProducer",
                APACHE + "client/consumer/DefaultMQPushConsumer",
                APACHE + "client/consumer/DefaultLitePullConsumer"));
    Set<String> seen = new HashSet<>(waiting);
    Set<String> lacking = new TreeSet<>();
    while (!waiting.isEmpty()) {
      String user = waiting.remove();
      for (String used : namedBy(user)) {
        if (leftOut.test(used) || LOADER.getResource(used + ".class") == null) {
          lacking.add(user.substring(user.lastIndexOf('/') + 1));
        } else if (used.startsWith(APACHE) && seen.add(used)) {
          waiting.add(used);
        }
      }
    }
    return lacking;
  }

  private static Set<String> namedBy(String name) {
    try (InputStream in = LOADER.getResourceAsStream(name + ".class")) {
      Set<String> names = new HashSet<>();
      for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
        if (entry instanceof ClassEntry type && !type.asSymbol().isArray()) {
          names.add(type.asInternalName());
        }
      }
      return names;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
