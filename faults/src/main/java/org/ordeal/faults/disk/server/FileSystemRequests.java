package org.ordeal.faults.disk.server;

import static org.ordeal.faults.disk.fuse.Opcode.*;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.fuse.FuseHandler;
import org.ordeal.faults.disk.fuse.FuseRequest;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.toxic.IoKind;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.toxic.Toxics.ToxicResult;
import org.ordeal.faults.disk.volume.Inode;
import org.ordeal.faults.disk.volume.Volume;

/**
 * Takes the kernel's requests: lets the faults act on each, then serves it within the epoch in
 * which it was made.
 *
 * <p>Thread-safe.
 */
final class FileSystemRequests implements FuseHandler {

  private static final int WRITE_ANSWER = 8;

  /** Bytes that take longer to copy than it takes to wake a thread. */
  private static final int LARGE = 64 << 10;

  private final Volume volume;
  private final Toxics toxics;
  private final DataPath data;
  private final NameRequests names;
  private final FileRequests files;

  private final Consumer<@Nullable Inode> fetchFromKernel;

  /**
   * @param fetchFromKernel fetches the dirty pages of the memory maps of all files but one
   */
  FileSystemRequests(
      Volume volume, Toxics toxics, DataPath data, Consumer<@Nullable Inode> fetchFromKernel) {
    this.fetchFromKernel = fetchFromKernel;
    this.volume = volume;
    this.toxics = toxics;
    this.data = data;
    this.names = new NameRequests(volume);
    this.files = new FileRequests(volume, toxics);
  }

  @Override
  public void interrupted(long unique) {
    toxics.interrupted(unique);
    data.interrupted(unique);
  }

  @Override
  public int serve(FuseRequest request) {
    int opcode = request.opcode();
    if (mayTakeLong(request, opcode)) {
      request.mayTakeLong();
    }
    if (opcode == FORGET || opcode == BATCH_FORGET) {
      forget(request, opcode);
      return NO_ANSWER;
    }
    IoKind kind = kind(request, opcode);
    long epoch = volume.epoch();
    if (kind != null && toxics.any()) {
      request.mayTakeLong();
      ToxicResult outcome =
          toxics.act(
              request.unique(),
              request.caller(),
              kind,
              () -> path(request, opcode),
              bytes(request, opcode),
              () -> abandon(request, epoch));
      if (outcome.errno() != 0) {
        return -outcome.errno();
      }
      int answer = perform(request, kind, epoch);
      outcome.afterwards().run();
      return answer;
    }
    return perform(request, kind, epoch);
  }

  private int perform(FuseRequest request, @Nullable IoKind kind, long epoch) {
    int opcode = request.opcode();
    if ((kind == IoKind.FSYNC || kind == IoKind.FSYNC_DIRECTORY) && volume.isRecording()) {
      request.mayTakeLong();
      fetchFromKernel.accept(volume.find(request.node()));
    }
    try {
      if (opcode == READ || opcode == WRITE || opcode == FSYNC) {
        return data.carry(request, epoch);
      }
      try (var _ = volume.enter(epoch)) {
        return dispatch(request, opcode);
      }
    } catch (ErrnoException e) {
      if (kind == IoKind.WRITE_MAPPED && e.errno() == Errno.ENOSPC) {
        toxics.countMappedWithoutSpace(request.u32(16));
      }
      int answer = stale(opcode, e);
      if (kind == IoKind.WRITE_MAPPED && e.errno() == Errno.ESTALE) {
        // Nobody waits for it, and the kernel would report an error to the next syncfs of anybody:
        // no machine that has booted again has one.
        request.put32(0, request.u32(16));
        request.put32(4, 0);
        return WRITE_ANSWER;
      }
      return answer;
    } catch (IOException e) {
      System.err.println("Request " + opcode + " failed: " + e);
      return -Errno.EIO;
    }
  }

  /** Returns whether a request may wait for the host's disk or for other operations. */
  private boolean mayTakeLong(FuseRequest request, int opcode) {
    if (volume.isBusy()) {
      return true;
    }
    return switch (opcode) {
      case FSYNC -> {
        Inode inode = volume.find(request.node());
        yield inode != null && !volume.durability().isQuickToSync(inode);
      }
      case FSYNCDIR, SYNCFS, FALLOCATE -> true;
      default -> bytes(request, opcode) > LARGE;
    };
  }

  private int stale(int opcode, ErrnoException e) {
    boolean late = e.errno() == Errno.ESTALE;
    if (late && opcode == WRITE) {
      volume.counters().lateWritesDiscarded.increment();
    }
    boolean letGo = opcode == RELEASE || opcode == RELEASEDIR || opcode == FLUSH;
    return late && letGo ? 0 : -e.errno();
  }

  /** Drops what a sync should have written. Of an earlier epoch's file there is nothing left. */
  private int abandon(FuseRequest request, long epoch) {
    try (var _ = volume.enter(epoch)) {
      return volume.durability().abandon(volume.inode(request.node()));
    } catch (ErrnoException late) {
      return 0;
    }
  }

  private static @Nullable IoKind kind(FuseRequest request, int opcode) {
    return switch (opcode) {
      case READ -> IoKind.READ;
      case WRITE -> request.writesMappedPages() ? IoKind.WRITE_MAPPED : IoKind.WRITE;
      case FSYNC -> IoKind.FSYNC;
      case FSYNCDIR, SYNCFS -> IoKind.FSYNC_DIRECTORY;
      case OPEN, OPENDIR -> IoKind.OPEN;
      case CREATE, MKNOD -> IoKind.CREATE;
      case RENAME, RENAME2 -> IoKind.RENAME;
      case SETATTR, SYMLINK, MKDIR, UNLINK, RMDIR, LINK, SETXATTR, REMOVEXATTR, FALLOCATE ->
          IoKind.METADATA;
      case LOOKUP, GETATTR, READLINK, READDIR, GETXATTR, LISTXATTR -> IoKind.LOOKUP;
      default -> null;
    };
  }

  private static long bytes(FuseRequest request, int opcode) {
    return opcode == READ || opcode == WRITE ? request.u32(16) : 0;
  }

  /** The path that a request is about: that of its inode, and the name in it if it brings one. */
  private String path(FuseRequest request, int opcode) {
    Inode inode = volume.find(request.node());
    if (inode == null) {
      return "";
    }
    int nameAt =
        switch (opcode) {
          case LOOKUP, UNLINK, RMDIR, SYMLINK -> 0;
          case MKDIR, RENAME, LINK -> 8;
          case MKNOD, CREATE, RENAME2 -> 16;
          default -> -1;
        };
    String path = volume.path(inode);
    if (nameAt < 0) {
      return path;
    }
    String name = PathBytes.display(request.string(nameAt));
    return path.isEmpty() ? name : path + "/" + name;
  }

  private void forget(FuseRequest request, int opcode) {
    long epoch = volume.epoch();
    try (var _ = volume.enter(epoch)) {
      if (opcode == FORGET) {
        forget(request.node(), request.u64(0));
        return;
      }
      int count = request.u32(0);
      for (int i = 0; i < count; i++) {
        forget(request.u64(8 + 16 * i), request.u64(16 + 16 * i));
      }
    } catch (ErrnoException e) {
      // An inode of an earlier epoch: it is forgotten already.
    }
  }

  private void forget(long node, long count) {
    Inode inode = volume.find(node);
    if (inode != null && node != Volume.ROOT) {
      volume.names().forget(inode, count);
    }
  }

  private int dispatch(FuseRequest request, int opcode) throws IOException {
    if (opcode == RELEASEDIR) {
      // Before the inode is looked up: that of an earlier epoch is gone, its handle is not.
      return names.releaseDirectory(request);
    }
    Inode inode = request.node() == 0 ? volume.inode(Volume.ROOT) : volume.inode(request.node());
    return switch (opcode) {
      case LOOKUP -> names.lookup(request, inode);
      case MKNOD -> names.mknod(request, inode);
      case MKDIR -> names.mkdir(request, inode);
      case CREATE -> names.create(request, inode);
      case SYMLINK -> names.symlink(request, inode);
      case LINK -> names.link(request, inode);
      case UNLINK, RMDIR -> names.remove(request, inode, opcode == RMDIR);
      case RENAME, RENAME2 -> names.rename(request, inode, opcode == RENAME2);
      case READLINK -> names.readlink(request, inode);
      case OPENDIR -> names.openDirectory(request, inode);
      case READDIR -> names.readDirectory(request, inode);
      case GETATTR -> InodeReplies.attributes(request, volume, inode);
      case SETATTR -> files.setattr(request, inode);
      case OPEN -> files.open(request, inode);
      case RELEASE -> files.release(inode);
      case FLUSH -> 0;
      case FSYNCDIR -> files.sync(inode);
      case SYNCFS -> files.syncAll();
      case STATFS -> files.statfs(request);
      case FALLOCATE -> files.fallocate(request, inode);
      case GETXATTR -> files.getxattr(request, inode);
      case SETXATTR -> files.setxattr(request, inode);
      case LISTXATTR -> files.listxattr(request, inode);
      case REMOVEXATTR -> files.removexattr(request, inode);
      default -> -Errno.ENOSYS;
    };
  }
}
