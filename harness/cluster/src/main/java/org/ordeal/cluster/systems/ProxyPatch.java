package org.ordeal.cluster.systems;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;

/** Changes to Apache's proxy, each for a known defect. */
enum ProxyPatch {
  /**
   * Names a broker's connection as it was dialled.
   *
   * <p>The proxy (5.5.1) keeps brokers under the addresses that they have registered ({@code
   * ClusterTransactionService}), and looks the sender of a question about a half message up by its
   * IP address ({@code ProxyClientRemotingProcessor}). So it drops every question of a broker whose
   * {@code brokerIP1} is a host name: "add transaction data failed". Our brokers must have names,
   * or links could not be cut one by one. With the change, the proxy acts as it does with IP
   * addresses.
   */
  HOST_NAMES("client/ProxyClientRemotingProcessor"),

  /**
   * Keeps the settings of a group while no broker is registered. The proxy forgets them, and then
   * pops a FIFO group out of order; that must not count against the brokers of another system.
   */
  KEPT_GROUPS("metadata/ClusterMetadataService$ClusterSubscriptionGroupConfigCacheLoader");

  private final String file;

  ProxyPatch(String name) {
    this.file = "org/apache/rocketmq/proxy/service/" + name + ".class";
  }

  /** Returns the class path of a proxy with the changed class in front. */
  List<Path> before(List<Path> jars) {
    Path proxy =
        jars.stream()
            .filter(jar -> jar.getFileName().toString().startsWith("rocketmq-proxy-"))
            .findFirst()
            .orElseThrow();
    Path patch =
        Machine.cache("proxy")
            .resolve(Digests.of(List.of(proxy)).replace(':', '-') + "-" + name() + ".jar");
    try (ZipFile jar = new ZipFile(proxy.toFile())) {
      ZipEntry entry = jar.getEntry(file);
      if (entry == null) {
        return jars;
      }
      if (!Files.exists(patch)) {
        Path draft =
            Files.createTempFile(Files.createDirectories(patch.getParent()), "draft", null);
        try (InputStream in = jar.getInputStream(entry);
            ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(draft))) {
          out.putNextEntry(new ZipEntry(file));
          out.write(changed(in.readAllBytes()));
        }
        Files.move(draft, patch, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new EnvironmentException("%s could not be written: %s.".formatted(patch, e), e);
    }
    return Stream.concat(Stream.of(patch), jars.stream()).toList();
  }

  static byte[] changed(byte[] original) {
    ClassFile files = ClassFile.of();
    return files.transformClass(
        files.parse(original), ClassTransform.transformingMethodBodies(ProxyPatch::change));
  }

  private static void change(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && call.name().equalsString("socketAddress2String")) {
      // Makes n0:10911 of n0/127.1.7.10:10911.
      code.invokevirtual(CD_Object, "toString", MethodTypeDesc.of(CD_String))
          .ldc("^/|/.*(?=:)")
          .ldc("")
          .invokevirtual(
              CD_String, "replaceFirst", MethodTypeDesc.of(CD_String, CD_String, CD_String));
    } else if (element instanceof FieldInstruction field
        && field.name().equalsString("EMPTY_SUBSCRIPTION_GROUP_CONFIG")) {
      code.aconst_null().athrow(); // A cache keeps its value if the refresh fails.
    } else {
      code.with(element);
    }
  }
}
