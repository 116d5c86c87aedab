package org.ordeal.cli.options;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.Deployment.Component;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.runner.plan.GivenProperties;

/**
 * The properties of an operator's own files, as far as a run on one machine can take them over.
 *
 * @param properties what brokers and controllers get
 * @param changes differences from the files on which no check rests, a sentence each
 * @param caveats the other differences, a sentence each
 */
public record AdoptedProperties(
    Map<String, String> properties, List<String> changes, List<String> caveats) {

  /** Sizes that the harness sets, so that several brokers fit on one machine. */
  private static final Set<String> SIZES =
      Set.of(
          "mappedFileSizeCommitLog",
          "mapedFileSizeCommitLog",
          "mappedFileSize",
          "mappedFileSizeConsumeQueue",
          "mappedFileSizeTimerLog",
          "diskMaxUsedSpaceRatio",
          "transientStorePoolSize",
          "warmMapedFileEnable",
          "warmMappedFileEnable");

  /** Keys that shut out the clients of a run. */
  private static final Set<String> ACCESS =
      Set.of(
          "aclEnable",
          "authenticationEnabled",
          "authorizationEnabled",
          "tlsTestModeEnable",
          "brokerPermission");

  /** Keys that tell where to send metrics. */
  private static final Pattern METRICS = Pattern.compile("metrics.*");

  /** Keys that name the operator's own services, members or disks, or bypass the proxies. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          "messageStorePlugIn|tiered.*|objectStore.*|preferredLeaderId|useEpollNativeSelector|diskSpace.*Ratio");

  private static final Pattern CONTROLLER_KEY =
      Pattern.compile("controller.*|jRaft.*|enableElectUncleanMaster|enableControllerInNamesrv");

  /** Number and size of the files that each broker locks if it uses the memory pool. */
  private static final Map<String, String> SMALL_POOL =
      Map.of("transientStorePoolSize", "3", "mappedFileSizeCommitLog", Integer.toString(16 << 20));

  public AdoptedProperties {
    properties = Map.copyOf(properties);
    changes = List.copyOf(changes);
    caveats = List.copyOf(caveats);
  }

  /**
   * Takes over the properties of a master, and those of the controllers.
   *
   * @param workload the properties that the workload's checks rest on
   * @param time length of the load
   */
  public static AdoptedProperties of(
      Deployment files, Map<String, String> workload, Duration time) {
    Map<String, String> kept = new TreeMap<>();
    Set<String> laidOut = new TreeSet<>();
    List<String> changes = new ArrayList<>();
    List<String> caveats = new ArrayList<>();
    said(files)
        .forEach(
            (name, value) -> {
              if (Secrets.isSecret(name)) {
                changes.add(
                    "%s is left out: it may hold a secret, and a run stores its settings."
                        .formatted(name));
              } else if (GivenProperties.decided(name) || name.equals("flushDiskType")) {
                laidOut.add(name);
              } else if (SIZES.contains(name) || METRICS.matcher(name).matches()) {
                changes.add(
                    "%s=%s is left out: it does not fit a test on one machine."
                        .formatted(name, value));
              } else if (!workload.containsKey(name)) { // Likeness tells what a workload changes
                unfit(name)
                    .or(
                        () ->
                            GivenProperties.refusal(
                                name, value, files.topology(), files.flush(), workload, time))
                    .ifPresentOrElse(
                        why -> caveats.add("%s=%s is left out: %s".formatted(name, value, why)),
                        () -> kept.put(name, value));
              }
            });
    Set<String> misplaced =
        new TreeSet<>(GivenProperties.ofBrokers(files.master().controllers()).keySet());
    misplaced.addAll(
        GivenProperties.ofNameServers(files.master().configuration().properties()).keySet());
    misplaced.removeIf(GivenProperties::decided);
    if (!misplaced.isEmpty()) {
      changes.add(
          "Left out, since keys of brokers are taken from brokers' files only, and others from other files: %s."
              .formatted(String.join(", ", misplaced)));
    }
    if (Boolean.parseBoolean(kept.get("transientStorePoolEnable"))) {
      kept.putAll(SMALL_POOL);
      changes.add("The pool of transientStorePoolEnable is made small: 3 buffers of 16 MiB.");
    }
    if (!laidOut.isEmpty()) {
      changes.addFirst(
          "Laid out anew, with the same roles: %s.".formatted(String.join(", ", laidOut)));
    }
    return new AdoptedProperties(kept, changes, caveats);
  }

  /**
   * Returns the properties of the files. A key counts only in the file of a process that reads it.
   */
  static Map<String, String> said(Deployment files) {
    Map<String, String> said =
        new TreeMap<>(GivenProperties.ofNameServers(files.master().controllers()));
    said.putAll(GivenProperties.ofBrokers(files.master().configuration().properties()));
    return said;
  }

  /** Returns why a property does not fit a cluster on one machine; empty where it does. */
  private static Optional<String> unfit(String name) {
    if (FOREIGN.matcher(name).matches()) {
      return Optional.of("it belongs to your machines and services.");
    }
    return ACCESS.contains(name)
        ? Optional.of("the clients of a run have no credentials.")
        : Optional.empty();
  }

  /** Returns what a run assumes because the files do not say it, a sentence each. */
  public static List<String> assumptions(Deployment files) {
    List<String> assumed = new ArrayList<>(files.assumptions());
    if (files.features().contains(Component.PASSING_STORE)) {
      assumed.add(
          "Your stores are deleted with their pods; here a killed broker keeps its own. The fault disk-loss is like that.");
    }

    if (!files.alike()) {
      assumed.add(
          "Your groups differ in topology or guarantee; here all are like %s, which guarantees least. Test the files of the others too."
              .formatted(files.master().file().group()));
    }
    List<String> differing =
        files.differing().stream().filter(key -> !GivenProperties.decided(key)).sorted().toList();
    if (!differing.isEmpty()) {
      assumed.add(
          "All brokers get the settings of %s, the master that guarantees least; your others differ in %s."
              .formatted(files.master().file().name(), String.join(", ", differing)));
    }
    if (files.topology() == Topology.CONTROLLER
        && files.master().controllers().keySet().stream()
            .noneMatch(CONTROLLER_KEY.asMatchPredicate())) {
      assumed.add(
          "No file is a controller's: they run in the NameServers here, with DLedger and clean elections.");
    }
    return assumed;
  }
}
