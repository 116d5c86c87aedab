package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import org.apache.rocketmq.common.utils.NetworkUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyPatchTest {

  static final Object EMPTY_SUBSCRIPTION_GROUP_CONFIG = new Object();

  /** Has the code that the proxy has. */
  static final class Processor {
    private Processor() {}

    static Object group() {
      return EMPTY_SUBSCRIPTION_GROUP_CONFIG;
    }

    static String sender(SocketAddress address) {
      return NetworkUtil.socketAddress2String(address);
    }
  }

  @ParameterizedTest
  @CsvSource({"n0, n0:10911", ", 127.1.7.10:10911"})
  void shouldNameAConnectionAsItWasDialled(String name, String expected) throws Throwable {
    SocketAddress address =
        new InetSocketAddress(InetAddress.getByAddress(name, new byte[] {127, 1, 7, 10}), 10911);
    assertThat(Processor.sender(address)).isEqualTo("127.1.7.10:10911");
    try (InputStream in = getClass().getResourceAsStream("ProxyPatchTest$Processor.class")) {
      byte[] bytes = ProxyPatch.changed(Objects.requireNonNull(in).readAllBytes());
      MethodHandles.Lookup changed = MethodHandles.lookup().defineHiddenClass(bytes, true);
      MethodType type = MethodType.methodType(String.class, SocketAddress.class);
      assertThat((String) changed.findStatic(changed.lookupClass(), "sender", type).invoke(address))
          .isEqualTo(expected);
      var group =
          changed.findStatic(changed.lookupClass(), "group", MethodType.methodType(Object.class));
      assertThat(Processor.group()).isNotNull();
      assertThatThrownBy(group::invokeWithArguments).isInstanceOf(NullPointerException.class);
    }
  }
}
