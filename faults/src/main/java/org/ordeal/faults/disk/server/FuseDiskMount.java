package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.LinkStatistics;
import org.ordeal.faults.disk.Unmounting;
import org.ordeal.faults.disk.fuse.FuseMount;
import org.ordeal.faults.disk.fuse.FuseSession;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.volume.Volume;

/** A volume that the kernel has mounted. Thread-safe. */
final class FuseDiskMount implements DiskMount {

  private static final long NOTIFY_MILLIS = 3_000;

  private final Path mountPoint;
  private final Volume volume;
  private final KernelPages kernel;
  private final @Nullable LinkedPath link;
  private final FuseSession session;

  /** Returns a mounter; {@code helper} as of {@link FuseMount#mount}. */
  static Mounter with(@Nullable Path helper) {
    return (options, volume, toxics) -> new FuseDiskMount(options, volume, toxics, helper);
  }

  private FuseDiskMount(DiskOptions options, Volume volume, Toxics toxics, @Nullable Path helper)
      throws IOException {
    this.mountPoint = options.mountPoint();
    this.volume = volume;
    this.kernel = new KernelPages(volume, mountPoint);
    List<AutoCloseable> made = new ArrayList<>();
    try {
      this.link =
          options.link() == null ? null : new LinkedPath(volume, options.name(), options.link());
      if (link != null) {
        made.add(link);
      }
      FileSystemRequests requests =
          new FileSystemRequests(
              volume,
              toxics,
              link == null ? new DirectPath(volume) : link,
              file -> inBackground(() -> kernel.fetch(file)));
      String source =
          DiskOptions.MOUNT_SOURCE_PREFIX + ProcessHandle.current().pid() + ":" + options.name();
      this.session =
          new FuseSession(FuseMount.mount(source, mountPoint, helper), options.name(), requests);
      made.add(session);
      made.add(() -> Unmounting.lazily(mountPoint));
      session.start();
    } catch (IOException | RuntimeException | Error e) {
      MountedDisk.undo(made, e);
      throw e;
    }
  }

  @Override
  public boolean fetchMappedPages() {
    return inBackground(() -> kernel.fetch(null));
  }

  @Override
  public void forgetAll() {
    Set<String> names = new TreeSet<>(volume.namesBeforeCut());
    inBackground(
        () -> {
          names.forEach(name -> session.forgetName(Volume.ROOT, name));
          session.forgetContent(Volume.ROOT, 0, 0);
        });
  }

  @Override
  public void forgetContents(List<Long> inodes) {
    inBackground(() -> inodes.forEach(inode -> session.forgetContent(inode, 0, 0)));
  }

  /**
   * The kernel may make these wait for requests that a fault holds back: never in the thread that
   * could heal it. Returns whether the work was done in time.
   */
  private static boolean inBackground(Runnable work) {
    Thread thread = Thread.ofPlatform().daemon().name("kernel-notices").start(work);
    try {
      thread.join(NOTIFY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }

  @Override
  public boolean unmount() throws IOException {
    boolean gone = Unmounting.gently(mountPoint) || Unmounting.byForce(mountPoint);
    session.awaitEnd(TimeUnit.SECONDS.toMillis(3));
    session.close();
    if (link != null) {
      link.close();
    }
    return gone;
  }

  @Override
  public @Nullable String linkTarget() {
    return link == null ? null : link.target();
  }

  @Override
  public @Nullable LinkStatistics linkStatistics() {
    return link == null ? null : link.statistics();
  }
}
