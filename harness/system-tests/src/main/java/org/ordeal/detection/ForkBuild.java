package org.ordeal.detection;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.LoaderClassPath;
import javassist.NotFoundException;
import org.ordeal.cluster.systems.ClassJar;
import org.ordeal.detection.ForkSet.Fork;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;

/**
 * The jars of a release, and the classes in which some forks differ from them. The code of each
 * fork is behind a {@link ForkSwitch}.
 *
 * @param changed class files by their names in a jar, the switch among them
 */
record ForkBuild(List<Path> jars, Map<String, byte[]> changed) {
  /** Has the changed classes. Its name puts it first on the class path of {@code dist:}. */
  static final String JAR = "lib/0-forks.jar";

  /**
   * Applies the rules of forks in order, and verifies the byte code: a broker that dies of a {@link
   * VerifyError} would count as a bug that was caught.
   *
   * @throws UsageException if a rule does not match exactly one place, or its code is wrong
   */
  static ForkBuild of(List<Fork> forks, List<Path> jars) throws IOException {
    URL[] urls = new URL[jars.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = jars.get(i).toUri().toURL();
    }
    String where = "The set of forks";
    try (var loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
      ClassPool pool = new ClassPool(false);
      pool.appendClassPath(new LoaderClassPath(loader));
      Map<String, byte[]> changed = new TreeMap<>(ClassJar.own(ForkSwitch.class.getName()));
      pool.makeClass(new ByteArrayInputStream(changed.values().iterator().next()));
      Set<CtClass> touched = new LinkedHashSet<>();
      for (Fork fork : forks) {
        for (ForkRule rule : fork.rules()) {
          where = "Rule %d of the fork %s".formatted(fork.rules().indexOf(rule) + 1, fork.name());
          CtClass target = pool.get(rule.type());
          pool.clearImportedPackages();
          pool.importPackage(target.getPackageName());
          rule.apply(target, fork.name());
          // Code that uses a private member of an outer class adds an accessor to that class.
          for (CtClass each = target; each != null; each = each.getDeclaringClass()) {
            touched.add(each);
          }
        }
      }
      where = "The set of forks";
      ClassFile verifier =
          ClassFile.of(
              ClassFile.ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(loader)));
      for (CtClass each : touched) {
        String name = each.getName().replace('.', '/') + ".class";
        if (loader.findResource(name) == null) {
          throw new NotFoundException(each.getName()); // a class of the JDK
        }
        byte[] bytes = each.toBytecode();
        List<VerifyError> errors = verifier.verify(bytes);
        if (!errors.isEmpty()) {
          throw new CannotCompileException(errors.getFirst().getMessage());
        }
        changed.put(name, bytes);
      }
      return new ForkBuild(jars, changed);
    } catch (NotFoundException missing) {
      throw new UsageException(
          "%s names %s, which the release does not have.".formatted(where, missing.getMessage()),
          missing);
    } catch (CannotCompileException wrong) {
      throw new UsageException(
          "%s cannot be applied: %s.".formatted(where, wrong.getReason()), wrong);
    }
  }

  /** Switches some forks of a written build on and the others off, for servers that start later. */
  static void switchOn(Path directory, List<Fork> forks) {
    String names = String.join(" ", forks.stream().map(Fork::name).toList());
    Documents.saveText(directory.resolve(ForkSwitch.ON), names + "\n");
  }

  /**
   * Writes an unpacked release, for {@code dist:}, over an earlier one. Equal rules give equal
   * bytes and times, so the AOT cache of the earlier one stays valid.
   */
  void writeTo(Path directory, List<Fork> on) throws IOException {
    Path lib = directory.resolve("lib");
    FileTree.delete(lib);
    Files.createDirectories(lib);
    for (Path jar : jars) {
      Files.copy(jar, lib.resolve(jar.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Path own = Files.move(ClassJar.cached(lib, changed), directory.resolve(JAR));
    Files.setLastModifiedTime(own, Files.getLastModifiedTime(jars.getFirst()));
    switchOn(directory, on);
  }
}
