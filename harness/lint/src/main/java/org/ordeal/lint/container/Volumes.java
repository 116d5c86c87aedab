package org.ordeal.lint.container;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The volumes of a broker's container that can hold data. Immutable.
 *
 * @param mounts without those of configuration
 */
public record Volumes(List<VolumeMount> mounts) {

  /** Directories that may hold the default commit log, {@code ~/store/commitlog}. */
  private static final String DEFAULT_LOG = "(.*/store(/commitlog)?|/root|/home/[^/]+)/?";

  private static final String NO_STORE = "/(etc|usr/share|tmp|dev|var/run)(/.*)?|.*/logs?(/.*)?";

  /** The right of a container's user to write into a volume. */
  public enum VolumeAccess {
    /** The platform or another container makes it writable, or nothing is known. */
    GRANTED,
    /** It belongs to root, unless somebody has changed that by hand. */
    OF_ROOT,
    READ_ONLY
  }

  /**
   * A mounted volume.
   *
   * @param source the directory or volume of the machine; empty where others cannot have the same
   * @param persistent whether it outlives the pod
   */
  public record VolumeMount(String source, String path, boolean persistent, VolumeAccess access) {
    boolean contains(String directory) {
      return FileMount.isWithin(FileMount.normalize(directory), path);
    }
  }

  public Volumes {
    mounts = List.copyOf(mounts);
  }

  /**
   * Returns whether a commit log is deleted with its container.
   *
   * @param log its directory; empty where it is below a home that is not known
   */
  public boolean loseLog(String log) {
    return holding(log)
        .map(mount -> !mount.persistent())
        .orElseGet(() -> !log.isEmpty() || mayBeHome().isEmpty());
  }

  /** Finds the volume that holds a commit log, or by its name probably does. */
  public Optional<VolumeMount> holding(String log) {
    return mounts.stream()
        .filter(mount -> log.isEmpty() ? mount.path().matches(DEFAULT_LOG) : mount.contains(log))
        .max(Comparator.comparingInt(mount -> mount.path().length()));
  }

  /** Returns where a commit log is on the machine; empty where no other broker can have it. */
  public String sourceOf(String log) {
    return holding(log)
        .filter(mount -> !mount.source().isEmpty())
        .flatMap(
            mount ->
                log.isEmpty()
                    ? Optional.of(mount.source())
                    : new FileMount(mount.source(), mount.path())
                        .sourceOf(FileMount.normalize(log)))
        .orElse("");
  }

  /** Finds a persistent volume whose name says that it is meant for the store. */
  public Optional<String> meantForStore() {
    return persistentPaths().filter(path -> path.matches(DEFAULT_LOG)).findFirst();
  }

  /** Finds a persistent volume that may be a home directory: an image may have it anywhere. */
  public Optional<String> mayBeHome() {
    return persistentPaths().filter(path -> !path.matches(NO_STORE)).findFirst();
  }

  private Stream<String> persistentPaths() {
    return mounts.stream().filter(VolumeMount::persistent).map(VolumeMount::path);
  }
}
