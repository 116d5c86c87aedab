package org.ordeal.cluster.systems;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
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

/**
 * The one change to Apache's proxy: it names a broker's connection as it was dialled.
 *
 * <p>The proxy (5.5.1) keeps brokers under the addresses that they have registered ({@code
 * ClusterTransactionService}), and looks the sender of a question about a half message up by its IP
 * address ({@code ProxyClientRemotingProcessor}). So it drops every question of a broker whose
 * {@code brokerIP1} is a host name: "add transaction data failed". Our brokers must have names, or
 * links could not be cut one by one. With the change, the proxy acts as it does with IP addresses.
 */
final class ProxyPatch {

  private static final String CLASS =
      "org/apache/rocketmq/proxy/service/client/ProxyClientRemotingProcessor.class";

  private ProxyPatch() {}

  /** Returns the class path of a proxy with the changed class in front. */
  static List<Path> before(List<Path> jars) {
    Path proxy =
        jars.stream()
            .filter(jar -> jar.getFileName().toString().startsWith("rocketmq-proxy-"))
            .findFirst()
            .orElseThrow();
    Path patch =
        Machine.cache("proxy").resolve(Digests.of(List.of(proxy)).replace(':', '-') + ".jar");
    try (ZipFile jar = new ZipFile(proxy.toFile())) {
      ZipEntry entry = jar.getEntry(CLASS);
      if (entry == null) {
        return jars;
      }
      if (!Files.exists(patch)) {
        Path draft =
            Files.createTempFile(Files.createDirectories(patch.getParent()), "draft", null);
        try (InputStream in = jar.getInputStream(entry);
            ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(draft))) {
          out.putNextEntry(new ZipEntry(CLASS));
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

  /** Makes {@code n0:10911} of {@code n0/127.1.7.10:10911}. */
  private static void change(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && call.name().equalsString("socketAddress2String")) {
      code.invokevirtual(CD_Object, "toString", MethodTypeDesc.of(CD_String))
          .ldc("^/|/.*(?=:)")
          .ldc("")
          .invokevirtual(
              CD_String, "replaceFirst", MethodTypeDesc.of(CD_String, CD_String, CD_String));
    } else {
      code.with(element);
    }
  }
}
