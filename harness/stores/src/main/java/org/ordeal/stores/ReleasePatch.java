package org.ordeal.stores;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.stores.trial.DeliveryStamp;
import org.ordeal.stores.trial.OverlayChannel;
import org.ordeal.stores.trial.TrialClock;

/**
 * Rewrites the few classes of a release that connect it to the machine. Recovery, dispatch and
 * delivery stay the release's own.
 *
 * <ul>
 *   <li>Mapped files are opened through {@link OverlayChannel}.
 *   <li>Timers and delays read {@link TrialClock}, and deliver a {@link DeliveryStamp}.
 *   <li>The servers for slaves and for DLedger do not start; they would listen on all addresses.
 *   <li>The disk looks empty, since it is the disk of the overlay and not that of the store.
 * </ul>
 */
final class ReleasePatch {
  private static final String MAPPED = "MappedFile|DefaultMappedFile|DefaultMmapFile|TimerWheel";
  private static final String TIMED = "(TimerMessageStore|ScheduleMessageService)(\\$.*)?";

  /** The methods that do nothing, by the simple names of their classes. */
  private static final Map<String, List<String>> IDLE =
      Map.of(
          "HAService$AcceptSocketService", List.of("beginAccept", "run"),
          "DefaultHAService$AcceptSocketService", List.of("beginAccept", "run"),
          "DLedgerRpcNettyService", List.of("startup"),
          "UtilAll", List.of("getDiskPartitionSpaceUsedPercent"),
          "DLedgerUtils", List.of("getDiskPartitionSpaceUsedPercent"));

  /** A release that lacks one of these has moved what must be rewritten. */
  private static final List<String> REQUIRED =
      List.of(
          "(Default)?MappedFile",
          "ScheduleMessageService",
          "(Default)?HAService\\$AcceptSocketService");

  private static final Pattern REWRITTEN = Pattern.compile(MAPPED + "|" + TIMED);

  private ReleasePatch() {}

  /**
   * Returns the rewritten class files by their names in a jar.
   *
   * @throws EnvironmentException if the release lacks the classes
   */
  static Map<String, byte[]> of(List<Path> jars) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    Map<String, byte[]> files = new HashMap<>();
    try (URLClassLoader release =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      ClassFile classes =
          ClassFile.of(
              ClassFile.ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(release).cached()));
      for (Path jar : jars) {
        if (NumberedFiles.name(jar).matches("(rocketmq-(store|broker|common)|dledger)-.*")) {
          rewriteJar(jar, classes, files);
        }
      }
    }
    for (String name : REQUIRED) {
      if (files.keySet().stream().noneMatch(file -> simpleName(file).matches(name))) {
        throw new EnvironmentException("The release has no class %s.".formatted(name));
      }
    }
    return files;
  }

  private static void rewriteJar(Path jar, ClassFile classes, Map<String, byte[]> files)
      throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = simpleName(entry.getName());
        if (IDLE.containsKey(name) || REWRITTEN.matcher(name).matches()) {
          ClassModel model = classes.parse(zip.getInputStream(entry).readAllBytes());
          files.put(entry.getName(), classes.transformClass(model, transform(name)));
        }
      }
    }
  }

  private static String simpleName(String file) {
    return file.endsWith(".class")
        ? file.substring(file.lastIndexOf('/') + 1, file.length() - ".class".length())
        : "";
  }

  private static ClassTransform transform(String name) {
    List<String> idle = IDLE.get(name);
    if (idle == null) {
      return ClassTransform.transformingMethodBodies(
          name.matches(MAPPED) ? ReleasePatch::redirectFiles : ReleasePatch::redirectDelivery);
    }
    return (type, element) -> {
      if (element instanceof MethodModel method
          && idle.contains(method.methodName().stringValue())) {
        boolean isVoid = TypeKind.from(method.methodTypeSymbol().returnType()) == TypeKind.VOID;
        type.withMethodBody(
            method.methodName(),
            method.methodType(),
            method.flags().flagsMask(),
            isVoid ? CodeBuilder::return_ : code -> code.dconst_0().dreturn());
      } else {
        type.with(element);
      }
    };
  }

  private static void redirectFiles(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call && isOf(call, "RandomAccessFile", "getChannel")) {
      code.invokestatic(
          describe(OverlayChannel.class),
          "of",
          call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
    } else {
      code.with(element);
    }
  }

  private static void redirectDelivery(CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call when isOf(call, "System", "currentTimeMillis") ->
          code.invokestatic(describe(TrialClock.class), "currentTimeMillis", call.typeSymbol());
      case InvokeInstruction call when isOf(call, "MessageExt", "getBody") ->
          code.invokestatic(
              describe(DeliveryStamp.class),
              "bodyOf",
              call.typeSymbol().insertParameterTypes(0, CD_Object));
      default -> code.with(element);
    }
  }

  private static boolean isOf(InvokeInstruction call, String owner, String method) {
    return call.name().equalsString(method) && call.owner().asInternalName().endsWith("/" + owner);
  }

  private static ClassDesc describe(Class<?> type) {
    return ClassDesc.of(type.getName());
  }
}
