package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The files of a jar, without all that changes when equal code is packed or signed again. */
final class JarContents {
  private static final Pattern DESCRIPTOR =
      Pattern.compile("META-INF/maven/([^/]+)/([^/]+)/pom\\.properties");
  private static final Pattern PACKING =
      Pattern.compile("META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]+\\.(SF|RSA|DSA|EC))|.*/");

  final File file;

  /** CRC-32 of each file, by its name. */
  final Map<String, Long> checksums = new TreeMap<>();

  final Set<String> classes = new TreeSet<>();

  /** {@code GROUP:ARTIFACT} of each project that Maven has noted in it: several after shading. */
  final Set<String> projects = new TreeSet<>();

  /** Reads a jar. A file that is no archive is empty, since a JVM skips it. */
  JarContents(File file) throws IOException {
    this.file = file;
    try (ZipFile zip = new ZipFile(file)) {
      Collections.list(zip.entries()).forEach(this::add);
    } catch (ZipException noArchive) {
      // It has no code.
    }
  }

  private void add(ZipEntry entry) {
    String name = entry.getName();
    Matcher descriptor = DESCRIPTOR.matcher(name);
    if (descriptor.matches()) {
      projects.add(descriptor.group(1) + ":" + descriptor.group(2));
    } else if (!PACKING.matcher(name).matches()) {
      checksums.put(name, entry.getCrc());
      if (name.endsWith(".class") && !name.endsWith("-info.class")) {
        classes.add(name);
      }
    }
  }

  /** Returns whether both have a file of this name, with the same bytes. */
  boolean agrees(JarContents other, String name) {
    Long checksum = checksums.get(name);
    return checksum != null && checksum.equals(other.checksums.get(name));
  }

  /** Returns whether both are builds of the same jar, even if one was renamed. */
  boolean isVersionOf(JarContents other) {
    if (!projects.isEmpty()) {
      return projects.equals(other.projects);
    }
    return file.getName().equals(other.file.getName())
        || (!classes.isEmpty() && classes.equals(other.classes));
  }
}
