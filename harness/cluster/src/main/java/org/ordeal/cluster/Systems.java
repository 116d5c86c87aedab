package org.ordeal.cluster;

import com.google.common.collect.ImmutableList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;

/** The systems that this class path can run. */
public final class Systems {

  private Systems() {}

  /** Returns every family of systems, by scheme. */
  public static List<SystemProvider> providers() {
    return ImmutableList.sortedCopyOf(
        Comparator.comparing(SystemProvider::scheme), ServiceLoader.load(SystemProvider.class));
  }

  /**
   * Finds a system by the name a user gave.
   *
   * @param name such as {@code reference} or {@code rocketmq:5.1.0}
   * @param progress takes a line for whoever waits
   * @throws UsageException where there is no such system
   * @throws org.ordeal.model.failure.EnvironmentException where it exists but cannot be obtained
   */
  public static SystemUnderTest resolve(String name, Consumer<String> progress) {
    return provider(name).resolve(argument(name), progress);
  }

  /**
   * Returns what is known of a system without its software; see {@link SystemProvider#outline}.
   *
   * @throws UsageException where there is no such family of systems
   */
  public static Optional<SystemUnderTest> outline(String name) {
    return provider(name).outline(argument(name));
  }

  /**
   * Returns how a system behaves, without resolving anything.
   *
   * @throws UsageException where there is no such family of systems
   */
  public static SystemTraits traits(String name) {
    return provider(name).traits(argument(name));
  }

  /** Throws a {@link UsageException} for an unknown family, or a local build that is missing. */
  public static void checkExists(String name) {
    provider(name).checkExists(argument(name));
  }

  /** Returns {@link SystemProvider#unusedFiles}; none for an unknown family of systems. */
  public static List<String> unusedFiles(String name) {
    return providers().stream()
        .filter(provider -> name.startsWith(provider.scheme() + ":"))
        .flatMap(provider -> provider.unusedFiles(argument(name)).stream())
        .toList();
  }

  private static String argument(String name) {
    int colon = name.indexOf(':');
    return colon < 0 ? "" : name.substring(colon + 1);
  }

  private static SystemProvider provider(String name) {
    String scheme = name.split(":", 2)[0];
    for (SystemProvider provider : providers()) {
      if (provider.scheme().equals(scheme)) {
        return provider;
      }
    }
    throw UsageException.unknownName(
        "system", name, providers().stream().map(SystemProvider::usage).toList());
  }

  /** Throws a {@link UsageException} if the system cannot form this cluster. */
  public static void requireSupport(SystemUnderTest system, ClusterSpec spec) {
    Optional<String> refusal = system.refusal(spec);
    if (refusal.isPresent()) {
      throw new ImpossibleException(refusal.get());
    }
  }

  /** See {@link SystemProvider#hasNameServer}. */
  public static boolean hasNameServer(String name) {
    return provider(name).hasNameServer(argument(name));
  }
}
