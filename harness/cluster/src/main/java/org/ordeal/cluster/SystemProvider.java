package org.ordeal.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ordeal.model.configuration.SystemTraits;

/**
 * A family of systems, found by {@link java.util.ServiceLoader}: {@code rocketmq:<version>}. Has a
 * public constructor without parameters and holds no state.
 *
 * <p>A system ({@link SystemUnderTest}) describes a broker software: its class path, its ports, and
 * the property files for each topology. It is independent of proxies, processes and containers. Its
 * {@code refusal} returns one sentence if the software does not support a configuration.
 */
public interface SystemProvider {

  /** Returns how it is written, such as {@code rocketmq:<version>}. */
  String usage();

  /** Returns the part of the usage before the colon; all of it where there is none. */
  default String scheme() {
    return usage().split(":", -1)[0];
  }

  /** Returns a description of one clause. */
  String description();

  /** Returns the names that are known to work; empty where only the user knows. */
  default List<String> known() {
    return List.of();
  }

  /**
   * Declares how a system behaves, from its name alone: nothing is downloaded, pulled or built.
   *
   * @param argument what stands behind the colon; empty where nothing does
   */
  default SystemTraits traits(String argument) {
    return SystemTraits.undeclared(argument.isEmpty() ? scheme() : scheme() + ":" + argument);
  }

  /**
   * Returns the system without its software, which tells what it can be asked for and cannot be
   * started; empty where only the software tells.
   *
   * @param argument what stands behind the colon; empty where nothing does
   */
  default Optional<SystemUnderTest> outline(String argument) {
    return Optional.empty();
  }

  /** Throws as {@link #resolve} does, as far as that needs no download and no build. */
  default void checkExists(String argument) {}

  /** Returns a phrase for each kind of file of a build that no run uses. Downloads nothing. */
  default List<String> unusedFiles(String argument) {
    return List.of();
  }

  /**
   * Finds the software, downloading what is not on this machine yet.
   *
   * @param argument what stands behind the colon; empty where nothing does
   * @param progress takes a line for whoever waits
   * @throws org.ordeal.model.failure.UsageException where there is no such version or directory
   * @throws org.ordeal.model.failure.EnvironmentException where it exists but cannot be obtained
   */
  SystemUnderTest resolve(String argument, Consumer<String> progress);

  /** Returns whether a system brings its NameServer; otherwise its clusters get Ordeal's. */
  default boolean hasNameServer(String argument) {
    return true;
  }
}
