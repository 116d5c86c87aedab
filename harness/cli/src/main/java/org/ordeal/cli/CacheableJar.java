package org.ordeal.cli;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Copies a library's classes with stack maps, in the format of Java 7. The ahead-of-time cache of
 * JDK 25 leaves out picocli, which is compiled for Java 5, and all that refers to it; loading that
 * takes most of a short command's time.
 */
public final class CacheableJar {

  private CacheableJar() {}

  /** Takes the paths of the library's jar, which must be on the class path, and of the copy. */
  public static void main(String[] arguments) throws IOException {
    ClassFile format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
    ClassFileVersion version = ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0);
    ClassTransform newer =
        ClassTransform.transformingMethodBodies((code, element) -> code.with(element))
            .andThen((type, part) -> type.with(part instanceof ClassFileVersion ? version : part));
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(Path.of(arguments[0])));
        ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
      for (ZipEntry entry; (entry = in.getNextEntry()) != null; ) {
        if (entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF/")) {
          out.putNextEntry(new ZipEntry(entry.getName()));
          out.write(format.transformClass(format.parse(in.readAllBytes()), newer));
        }
      }
    }
  }
}
