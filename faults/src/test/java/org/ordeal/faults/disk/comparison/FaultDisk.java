package org.ordeal.faults.disk.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskVariant;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.daemon.DiskDaemon;

/** The fault disk, which writes nothing back by age, so that a slow machine changes no result. */
final class FaultDisk implements ComparedDisk {
  private static final String NAME = "compared";

  private final DiskDaemon daemon;
  private final Path mountPoint;

  FaultDisk(Path directory, MetadataMode mode) throws IOException {
    mountPoint = directory.resolve("mount");
    daemon = DiskDaemon.start(directory, false);
    daemon
        .control()
        .create(
            DiskVariant.of(DiskOptions.of(NAME, directory.resolve("durable"), mountPoint))
                .withMetadata(mode)
                .withAges(-1, -1)
                .withHostSync(false)
                .options());
  }

  @Override
  public Path mountPoint() {
    return mountPoint;
  }

  @Override
  public void sync() throws IOException {
    daemon.control().sync(NAME);
  }

  @Override
  public void cut() throws IOException {
    daemon.control().powerLoss(PowerLoss.of(List.of(NAME)));
  }

  @Override
  public void restart() {
    // It stays mounted, and shows what was durable.
  }

  @Override
  public void close() {
    daemon.close();
  }
}
