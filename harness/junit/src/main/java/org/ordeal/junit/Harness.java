package org.ordeal.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Paths;
import org.jspecify.annotations.Nullable;
import org.ordeal.launcher.Installation;
import org.ordeal.launcher.PackedRelease;

/** Finds the release of Ordeal that does the work for a test. */
final class Harness {

  private static final String PROPERTY = "ordeal.home";
  private static final String VARIABLE = "ORDEAL_HOME";

  private Harness() {}

  /**
   * Finds the release that the system property {@code ordeal.home} names, or else the variable
   * {@code ORDEAL_HOME}, or else that of the class path.
   *
   * @throws IllegalStateException where there is none
   */
  static Installation find() {
    String given = AnnotationSpec.property(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
    return given.isEmpty()
        ? packed(Harness.class.getResource(PackedRelease.ARCHIVE))
        : Installation.at(Paths.get(given));
  }

  /** Returns the release in an archive of the class path, with its Java if that is there too. */
  static Installation packed(@Nullable URL archive) {
    if (archive == null) {
      throw new IllegalStateException(
          String.format(
              "Ordeal was not found. Add org.ordeal:ordeal-distribution to the dependencies of your tests, or name the directory of an unpacked release in %s or in the system property %s.",
              VARIABLE, PROPERTY));
    }
    try {
      URL runtime = Harness.class.getResource(PackedRelease.RUNTIME);
      return Installation.at(PackedRelease.unpack(archive, runtime, PackedRelease.cache()));
    } catch (IOException e) {
      throw new UncheckedIOException("Ordeal could not be unpacked", e);
    }
  }
}
