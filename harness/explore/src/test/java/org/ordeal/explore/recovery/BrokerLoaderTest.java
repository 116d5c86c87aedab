package org.ordeal.explore.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerLoaderTest {

  public static final class Service {
    public int port;

    public Service(int port) {
      this.port = port;
    }

    public void start() {
      port++;
    }

    public boolean isLoaded() {
      return true;
    }

    public String logs() {
      return "logs";
    }

    public String recover() {
      return "recovered";
    }
  }

  @Test
  void shouldEmptyOnlyTheNamedMethods() throws Exception {
    URL[] classes = {Service.class.getProtectionDomain().getCodeSource().getLocation()};
    Set<String> emptied = Set.of("<init>", "start", "isLoaded", "logs");
    try (BrokerLoader loader =
        new BrokerLoader(classes, Map.of(Service.class.getName(), emptied))) {
      Class<?> type = loader.loadClass(Service.class.getName());
      Object service = type.getConstructor(int.class).newInstance(1);

      type.getMethod("start").invoke(service);
      assertThat(type.getField("port").get(service)).isEqualTo(0);
      assertThat(type.getMethod("isLoaded").invoke(service)).isEqualTo(false);
      assertThat(type.getMethod("logs").invoke(service)).isEqualTo("");
      assertThat(type.getMethod("recover").invoke(service)).isEqualTo("recovered");
    }
  }
}
