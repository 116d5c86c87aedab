package org.ordeal.lint.container;

import java.util.Optional;

/** The names that a broker's container can dial. Implementations are immutable. */
public interface Hosts {

  Hosts UNKNOWN = (_, _, _) -> Optional.empty();

  /**
   * Finds out why an address is unreachable.
   *
   * @param host a name or an address, which may be one of the loopback interface
   * @param expected whether the files declare what is dialled; if not, a name that they lack may be
   *     that of something elsewhere
   * @return the end of a sentence that begins "..., but"; empty where the address may be right
   */
  Optional<String> problem(String host, int port, boolean expected);

  /** Returns whether the files declare something that listens on a port. */
  default boolean offers(int port) {
    return false;
  }

  /** Returns whether the files declare a name. */
  default boolean declares(String host) {
    return false;
  }

  /** Returns whether the broker is known to have a network stack of its own. */
  default boolean isIsolated() {
    return false;
  }
}
