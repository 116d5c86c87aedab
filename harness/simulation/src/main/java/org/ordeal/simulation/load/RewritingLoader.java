package org.ordeal.simulation.load;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.tree.ClassNode;
import org.ordeal.simulation.hooks.ThreadHooks;
import org.ordeal.simulation.patch.KernelClasses;

/**
 * Loads the classes of a program, once for all its processes and trials, so that compiled code is
 * kept. The files on its class path stay as they are.
 */
public final class RewritingLoader extends URLClassLoader {

  private final LoadPolicy policy;
  private final CallRewriter calls = new CallRewriter();
  private final StaticIsolation isolation;

  public RewritingLoader(List<Path> classPath, LoadPolicy policy) {
    this(classPath, policy, getPlatformClassLoader());
  }

  /** Makes a loader that shares the classes of a parent with other programs. */
  public RewritingLoader(List<Path> classPath, LoadPolicy policy, ClassLoader parent) {
    super(classPath.stream().map(RewritingLoader::url).toArray(URL[]::new), parent);
    this.policy = policy;
    this.isolation = new StaticIsolation(policy, this::read);
  }

  private static URL url(Path entry) {
    try {
      return entry.toUri().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalArgumentException(impossible);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    ThreadHooks.beginOnce();
    try {
      return name.startsWith("org.ordeal.simulation.") || policy.delegates(internal(name))
          ? RewritingLoader.class.getClassLoader().loadClass(name)
          : super.loadClass(name, resolve);
    } finally {
      ThreadHooks.endOnce();
    }
  }

  private static String internal(String name) {
    return name.replace('.', '/');
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    URL file = findResource(internal(name) + ".class");
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    ClassNode type = KernelClasses.parse(read(file));
    policy.adapt(type);
    calls.rewrite(type, policy);
    isolation.rewrite(type);
    OnceBrackets.add(type, policy);

    byte[] bytes = KernelClasses.write(type);
    return defineClass(name, bytes, 0, bytes.length, sourceOf(file));
  }

  /** Returns the jar or directory of a class: some programs look for files beside their own. */
  private CodeSource sourceOf(URL file) {
    String text = file.toString();
    int start = text.startsWith("jar:") ? "jar:".length() : 0;
    for (URL entry : getURLs()) {
      if (text.startsWith(entry.toString(), start)) {
        return new CodeSource(entry, (CodeSigner[]) null);
      }
    }
    return new CodeSource(file, (CodeSigner[]) null);
  }

  private Optional<byte[]> read(String type) {
    return Optional.ofNullable(findResource(type + ".class")).map(RewritingLoader::read);
  }

  private static byte[] read(URL file) {
    try (InputStream in = file.openStream()) {
      return in.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
