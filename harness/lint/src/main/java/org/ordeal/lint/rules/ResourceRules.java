package org.ordeal.lint.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ordeal.lint.container.ContainerLimits;
import org.ordeal.lint.container.Volumes.VolumeAccess;
import org.ordeal.lint.container.Volumes.VolumeMount;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Property;

/** Containers that give their broker too little memory, or a store that it cannot write. */
final class ResourceRules implements Rule {

  /** The heap in the start script of apache/rocketmq-docker. */
  private static final long IMAGE_HEAP_BYTES = 2L << 30;

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      for (BrokerPods pods : file.pods()) {
        heap(pods, report);
        pods.volumes()
            .holding(pods.log(file))
            .ifPresent(volume -> volume(file, pods, volume, report));
      }
    }
  }

  private static void heap(BrokerPods pods, Reporter report) {
    ContainerLimits limits = pods.limits();
    long limit = limits.memoryBytes();
    Property at = new Property(pods.manifest(), 0, "memory", "");
    String advice =
        "Set -Xms and -Xmx in JAVA_OPT_EXT to half of the limit or less, and -Xmn below them.";
    if (limit > 0 && limits.heapBytes() >= limit) {
      report.warning(
          at,
          "of %s is limited to %d MiB, and its heap alone takes %d MiB: the kernel kills the broker."
              .formatted(pods.name(), limit >> 20, limits.heapBytes() >> 20),
          advice);
    } else if (limit > 0
        && limit <= IMAGE_HEAP_BYTES
        && limits.heapBytes() == 0
        && pods.launch().image().isApaches()) {
      report.note(
          at,
          "of %s is limited to %d MiB, and no variable sets a heap: recent builds of Apache's image take 2048 MiB."
              .formatted(pods.name(), limit >> 20),
          advice);
    }
  }

  private static void volume(
      PropertyLines file, BrokerPods pods, VolumeMount volume, Reporter report) {
    Property at = file.at("storePathRootDir");
    int uid = pods.limits().uid();
    if (volume.access() == VolumeAccess.READ_ONLY) {
      report.error(
          at,
          "is on a read-only volume in %s: the broker does not start.".formatted(pods.name()),
          "Mount %s writable.".formatted(volume.path()));
    }
    if (volume.access() != VolumeAccess.OF_ROOT || uid <= 0) {
      return;
    }
    String advice =
        pods.inCompose()
            ? "Give it to that user with 'chown -R %d'.".formatted(uid)
            : "Set fsGroup: %d in the pod's securityContext; for a hostPath, run chown in an init container."
                .formatted(uid);
    boolean here = volume.source().startsWith("/") && Files.isDirectory(Path.of(volume.source()));
    if (here && isClosedTo(Path.of(volume.source()), uid)) {
      report.warning(
          at,
          "is in %s, which the user %d of %s cannot write: the broker does not start."
              .formatted(volume.source(), uid, pods.name()),
          advice);
    } else if (!here) {
      report.note(
          at,
          "is on a volume that usually belongs to root when it is new. %s runs as the user %d, and then does not start."
              .formatted(pods.name(), uid),
          advice);
    }
  }

  /** The user's group has the user's number, or is that of root if only a number is given. */
  private static boolean isClosedTo(Path folder, int uid) {
    try {
      Map<String, Object> stat = Files.readAttributes(folder, "unix:uid,gid,mode");
      int mode = (Integer) stat.getOrDefault("mode", 0777);
      boolean inGroup = List.of(uid, 0).contains(stat.getOrDefault("gid", uid));
      int writable = stat.getOrDefault("uid", uid).equals(uid) ? 0200 : inGroup ? 022 : 02;
      return (mode & writable) == 0;
    } catch (IOException | UnsupportedOperationException noOwners) {
      return false;
    }
  }
}
