package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.net.URI;
import java.util.NoSuchElementException;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import tools.jackson.core.JacksonException;

/** Disks that this JVM serves itself, with the commands of a daemon. */
public final class LocalDisks {

  private LocalDisks() {}

  /** Returns the control of a new set of disks; its {@code shutdown} unmounts them. */
  public static DiskControl mountedBy(DiskMount.Mounter mounter) {
    DiskRoutes routes = new DiskRoutes(new DiskService(mounter));
    return new DiskControl(
        (method, path, body) -> {
          try {
            return routes.answer(method, URI.create(path).getPath(), body);
          } catch (IOException
              | JacksonException
              | IllegalArgumentException
              | NoSuchElementException refused) {
            throw new DiskException(DiskRoutes.reason(refused), refused);
          }
        });
  }
}
