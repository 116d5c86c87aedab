package org.ordeal.broker;

import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Function;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaFactory;

/** Real replicas of which a test answers one method. */
public final class Intercepted {
  private Intercepted() {}

  /**
   * Returns their factory.
   *
   * @param answer gets the arguments of each call; where it is empty, the real method is called
   */
  public static ReplicaFactory replicas(String name, Function<Object[], Optional<?>> answer) {
    return config -> {
      var real = Replicas.open(config);
      return (Replica)
          Proxy.newProxyInstance(
              Replica.class.getClassLoader(),
              new Class<?>[] {Replica.class},
              (_, method, arguments) -> {
                Optional<?> given =
                    method.getName().equals(name) ? answer.apply(arguments) : Optional.empty();
                return given.isPresent() ? given.get() : method.invoke(real, arguments);
              });
    };
  }
}
