package org.ordeal.cluster.systems;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.workloads.application.GrpcEndpoint;

/** Changes to Apache's proxy, for known defects and for the checks. */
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
  HOST_NAMES("service/client/ProxyClientRemotingProcessor"),

  /**
   * Keeps the settings of a group while no broker is registered. The proxy forgets them, and then
   * pops a FIFO group out of order; that must not count against the brokers of another system.
   */
  KEPT_GROUPS("service/metadata/ClusterMetadataService$ClusterSubscriptionGroupConfigCacheLoader"),
  /**
   * Sends a message to the broker group in its property {@link GrpcEndpoint#TARGET_GROUP}, as our
   * remoting clients name a queue. The proxy chooses by itself and does not tell its choice, so an
   * acknowledged offset would belong to no known queue. Other messages are routed as before.
   */
  CHOSEN_GROUP("grpc/v2/producer/SendMessageActivity$SendMessageQueueSelector");

  private static final String ROUTE = "org.apache.rocketmq.proxy.service.route";
  private static final MethodTypeDesc OF_TWO_STRINGS =
      MethodTypeDesc.of(CD_String, CD_String, CD_String);

  private final String file;

  ProxyPatch(String name) {
    this.file = "org/apache/rocketmq/proxy/" + name + ".class";
  }

  /** Returns the class path of a proxy with the changed class in front. */
  List<Path> before(List<Path> jars) {
    Path proxy =
        jars.stream()
            .filter(jar -> jar.getFileName().toString().startsWith("rocketmq-proxy-"))
            .findFirst()
            .orElseThrow();
    try (ZipFile jar = new ZipFile(proxy.toFile())) {
      ZipEntry entry = jar.getEntry(file);
      if (entry == null && this == CHOSEN_GROUP) {
        throw new ImpossibleException("The proxy of this build can serve only one group in a run.");
      } else if (entry == null) {
        return jars;
      }
      byte[] patched = changed(jar.getInputStream(entry).readAllBytes());
      Path patch = ClassJar.cached(Machine.cache("proxy"), Map.of(file, patched));
      return Stream.concat(Stream.of(patch), jars.stream()).toList();
    } catch (IOException e) {
      throw new EnvironmentException("%s could not be patched: %s.".formatted(proxy, e), e);
    }
  }

  static byte[] changed(byte[] original) {
    ClassFile files = ClassFile.of();
    return files.transformClass(
        files.parse(original), ClassTransform.transformingMethodBodies(ProxyPatch::change));
  }

  /**
   * Returns from {@code select(context, view)} if the message on the stack names its group. The
   * queue has the number -1, for which a broker takes any of its queues; it has one.
   */
  private static void returnChosenGroup(CodeBuilder code, ClassDesc message) {
    ClassDesc view = ClassDesc.of(ROUTE, "MessageQueueView");
    ClassDesc selector = ClassDesc.of(ROUTE, "MessageQueueSelector");
    MethodTypeDesc byName =
        MethodTypeDesc.of(ClassDesc.of(ROUTE, "AddressableMessageQueue"), CD_String);
    Label unnamed = code.newLabel();
    code.dup().ldc(GrpcEndpoint.TARGET_GROUP).aconst_null();
    code.invokevirtual(message, "getUserPropertiesOrDefault", OF_TWO_STRINGS);
    code.dup().ifnull(unnamed);
    code.aload(2).invokevirtual(view, "getWriteSelector", MethodTypeDesc.of(selector));
    code.swap().invokevirtual(selector, "getQueueByBrokerName", byName).areturn();
    code.labelBinding(unnamed).pop();
  }

  private static void change(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && call.name().equalsString("socketAddress2String")) {
      // Makes n0:10911 of n0/127.1.7.10:10911.
      code.invokevirtual(CD_Object, "toString", MethodTypeDesc.of(CD_String))
          .ldc("^/|/.*(?=:)")
          .ldc("")
          .invokevirtual(CD_String, "replaceFirst", OF_TWO_STRINGS);
    } else if (element instanceof InvokeInstruction call
        && call.name().equalsString("getMessages")) {
      returnChosenGroup(code.with(call), call.typeSymbol().returnType());
    } else if (element instanceof FieldInstruction field
        && field.name().equalsString("EMPTY_SUBSCRIPTION_GROUP_CONFIG")) {
      code.aconst_null().athrow(); // A cache keeps its value if the refresh fails.
    } else {
      code.with(element);
    }
  }
}
