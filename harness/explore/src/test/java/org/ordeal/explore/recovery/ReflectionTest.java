package org.ordeal.explore.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

class ReflectionTest {

  /** Stands for a class of a broker. */
  public static final class Callee {
    public ClassLoader contextLoader() {
      return Thread.currentThread().getContextClassLoader();
    }

    public void fail() {
      throw new NoClassDefFoundError("a library");
    }
  }

  @Test
  void shouldLetTheCalleeFindTheServicesOfItsOwnLoader() throws IOException {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    URL[] classes = {Callee.class.getProtectionDomain().getCodeSource().getLocation()};
    try (var ofBroker = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
      Object callee = new Reflection(ofBroker, "").create(Callee.class.getName());

      assertThat(Reflection.call(callee, "contextLoader")).isSameAs(ofBroker);
      assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
    }
  }

  @Test
  void shouldDescribeAnErrorOfTheCalleeAndNotItsWrapper() {
    Throwable failure = catchThrowable(() -> Reflection.call(new Callee(), "fail"));

    assertThat(Reflection.describe(failure)).contains("NoClassDefFoundError: a library", ".fail(");
  }
}
