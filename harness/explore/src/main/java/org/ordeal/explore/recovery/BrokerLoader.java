package org.ordeal.explore.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.constant.ConstantDescs;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Loads a broker's jars apart from the harness, which has another version of RocketMQ's client, and
 * empties the methods that the helper can do without. Thread-safe.
 */
final class BrokerLoader extends URLClassLoader {

  private final Map<String, Set<String>> emptied;

  /**
   * Prepares the loader.
   *
   * @param emptied by the name of a class, the methods that only return: nothing, false or an empty
   *     text. A constructor is {@code <init>}; its superclass needs one without arguments
   */
  BrokerLoader(URL[] jars, Map<String, Set<String>> emptied) {
    super(jars, ClassLoader.getPlatformClassLoader());
    this.emptied = emptied;
  }

  /** Returns the loader for the store of a broker with some properties. */
  static BrokerLoader of(List<String> classPath, Map<String, String> properties)
      throws IOException {
    List<URL> jars = new ArrayList<>();
    for (String jar : classPath) {
      jars.add(Path.of(jar).toUri().toURL());
    }
    return new BrokerLoader(jars.toArray(URL[]::new), ApacheStore.needless(properties));
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    Set<String> methods = emptied.getOrDefault(name, Set.of());
    URL file = methods.isEmpty() ? null : findResource(name.replace('.', '/') + ".class");
    if (file == null) {
      return super.findClass(name);
    }
    try (InputStream in = file.openStream()) {
      ClassTransform emptying =
          ClassTransform.transformingMethods(
              method -> methods.contains(method.methodName().stringValue()), BrokerLoader::empty);
      ClassFile files = ClassFile.of();
      byte[] bytes = files.transformClass(files.parse(in.readAllBytes()), emptying);
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static void empty(MethodBuilder builder, MethodElement part) {
    if (part instanceof CodeModel body) {
      builder.withCode(code -> onlyReturn(body.parent().orElseThrow(), code));
    } else {
      builder.with(part);
    }
  }

  private static void onlyReturn(MethodModel method, CodeBuilder code) {
    if (method.methodName().equalsString("<init>")) {
      var above = method.parent().orElseThrow().superclass().orElseThrow().asSymbol();
      code.aload(0).invokespecial(above, "<init>", ConstantDescs.MTD_void);
    }
    switch (method.methodTypeSymbol().returnType().descriptorString()) {
      case "V" -> code.return_();
      case "Z" -> code.iconst_0().ireturn();
      default -> code.ldc("").areturn();
    }
  }
}
