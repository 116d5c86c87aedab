package org.ordeal.cluster.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;

/**
 * A build of Apache RocketMQ that was copied to a machine which cannot obtain it, such as a pod. It
 * keeps its name, its digest and the order of its class path.
 *
 * @param jars relative to the folder of all copies
 */
public record CarriedSystem(
    String name, String digest, List<String> jars, Map<String, String> homeFiles) {

  /** Variable that names the folder with a folder for each copy. */
  public static final String VARIABLE = "ORDEAL_CARRIED_SYSTEMS";

  private static final String FILE = "system.json";

  /**
   * Returns the files of a copy by their relative names; none if the system is no build of
   * Apache's.
   *
   * @param scratch a folder in which one of them is written
   */
  public static Map<String, Path> files(SystemUnderTest system, Path scratch) {
    if (!BrokerJvm.chosen().isStandard()) {
      throw new UsageException(
          "Pods run brokers on Ordeal's JDK with its options: unset %s and %s."
              .formatted(BrokerJvm.HOME, BrokerJvm.OPTIONS));
    }
    if (!(system instanceof ApacheSystem build)) {
      return Map.of();
    }
    String wanted = system.name();
    Path description = scratch.resolve(folder(wanted));
    List<Path> jars = build.jars();
    List<String> names =
        IntStream.range(0, jars.size())
            .mapToObj(i -> "%s/%d/%s".formatted(folder(wanted), i, jars.get(i).getFileName()))
            .toList();
    Documents.save(
        description, new CarriedSystem(build.name(), build.digest(), names, build.homeFiles()));
    Map<String, Path> files = new HashMap<>(Map.of(folder(wanted) + "/" + FILE, description));
    IntStream.range(0, jars.size()).forEach(i -> files.put(names.get(i), jars.get(i)));
    return files;
  }

  private static String folder(String wanted) {
    return Digests.ofText(wanted).substring(0, 16);
  }

  /** Returns the copy of a system if this machine was given one, and else obtains the system. */
  public static SystemUnderTest or(String name, Supplier<SystemUnderTest> obtain) {
    return Optional.ofNullable(System.getenv(VARIABLE))
        .flatMap(all -> find(name, Path.of(all)))
        .orElseGet(obtain);
  }

  static Optional<SystemUnderTest> find(String wanted, Path all) {
    return Optional.of(all.resolve(folder(wanted)).resolve(FILE))
        .filter(Files::exists)
        .map(file -> Documents.read(file, CarriedSystem.class))
        .map(
            copy ->
                new ApacheSystem(
                    copy.name,
                    copy.digest,
                    copy.jars.stream().map(all::resolve).toList(),
                    copy.homeFiles,
                    null));
  }
}
