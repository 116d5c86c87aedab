package org.ordeal.runner.plan;

import static java.lang.classfile.ClassFile.ACC_NATIVE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildKeysTest {
  private static final String OBJECT = "java/lang/Object";

  @TempDir Path classes;

  @BeforeEach
  void writeFork() throws IOException {
    String apache = "org/apache/rocketmq/";
    write(apache + "store/config/MessageStoreConfig", OBJECT, "setInSyncReplicas", "I");
    write(apache + "common/BrokerConfig", "com/acme/Base", "setAcmeBatching", "Z");
    write("com/acme/Base", OBJECT, "setAcmeRatio", "D");
    write(apache + "common/TopicConfig", OBJECT, "setPerm", "I");
    write("com/acme/ArchiveConfig", OBJECT, "setArchiveMillis", "J");
    write("com/acme/Archive", "com/acme/ArchiveConfig", "properties2Object", "I");
  }

  @Test
  void shouldAcceptTheKeysOfAForkAndOfItsPlugIns() {
    BuildKeys fork = fork();

    assertThat(fork.refusal("inSyncReplicas", "2")).isEmpty();
    assertThat(fork.refusal("acmeBatching", "TRUE")).isEmpty();
    assertThat(fork.refusal("acmeRatio", ".5")).isEmpty();
    assertThat(fork.refusal("archiveMillis", "5000000000")).isEmpty();
    assertThat(fork.refusal("tls.server.mode", "enforcing")).isEmpty();
  }

  @Test
  void shouldRefuseKeysThatTheClassesLack() {
    BuildKeys fork = fork();

    assertThat(fork.refusal("inSyncReplica", "2"))
        .get()
        .asString()
        .endsWith("Did you mean inSyncReplicas?");
    assertThat(fork.refusal("inSyncReplicas=2", "")).get().asString().contains("inSyncReplicas: 2");
    assertThat(fork.refusal("perm", "6")).isPresent();
    assertThat(fork.refusal("enableControllerMode", "true")).isPresent();
  }

  @Test
  void shouldRefuseValuesThatDoNotParse() {
    BuildKeys fork = fork();

    assertThat(fork.refusal("acmeBatching", "yes")).get().asString().contains("uses false");
    assertThat(fork.refusal("archiveMillis", "100ms")).isPresent();
    assertThat(fork.refusal("inSyncReplicas", "5000000000")).get().asString().contains("too large");
  }

  @Test
  void shouldUseTheTableOfReleasesForABuildWithoutClasses() {
    BuildKeys image = new BuildKeys("image:mq", "4.9.7", false, List.of());
    BuildKeys reference = new BuildKeys("reference", "", true, List.of());

    assertThat(image.refusal("flushIntervalCommitLog", "100")).isEmpty();
    assertThat(image.refusal("flushIntervalCommitLog", "1s")).isPresent();
    assertThat(image.refusal("flushIntervalComitLog", "100")).isPresent();
    assertThat(image.refusal("inSyncReplicas", "2")).isPresent();
    assertThat(image.refusal("acmeBatching", "true")).isEmpty();
    assertThat(reference.refusal("inSyncReplicas", "2")).isEmpty();
    assertThat(reference.refusal("acmeBatching", "true")).isPresent();
  }

  @Test
  void shouldAllowNoKeysOfItsOwnToAReleaseThatTheTableCovers() {
    BuildKeys covered = new BuildKeys("rocketmq:5.5.1", "5.5.1", false, List.of());
    BuildKeys newer = new BuildKeys("rocketmq:9.0.0", "9.0.0", false, List.of());

    assertThat(covered.refusal("acmeBatching", "true")).isPresent();
    assertThat(newer.refusal("acmeBatching", "true")).isEmpty();
  }

  private BuildKeys fork() {
    return new BuildKeys("dist:fork", "5.5.1", false, List.of(classes));
  }

  private void write(String name, String parent, String method, String parameter)
      throws IOException {
    Path file = classes.resolve(name + ".class");
    Files.createDirectories(file.getParent());
    MethodTypeDesc signature = MethodTypeDesc.ofDescriptor("(" + parameter + ")V");
    ClassFile.of()
        .buildTo(
            file,
            ClassDesc.ofInternalName(name),
            type ->
                type.withSuperclass(ClassDesc.ofInternalName(parent))
                    .withMethod(method, signature, ACC_PUBLIC | ACC_NATIVE, _ -> {}));
  }
}
