package org.ordeal.faults.disk.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.DiskState;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.faults.disk.trace.TraceWriter.TraceEntry;
import org.ordeal.faults.disk.volume.Replay;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.MappingIterator;

/**
 * What {@link org.ordeal.faults.disk.DiskControl#record} has recorded, replayed once. It needs at
 * most about twice {@link TraceWriter#LIMIT_BYTES} of heap. Immutable.
 */
public final class DiskRecord {
  private final List<DiskEvent> events = new ArrayList<>();
  private final List<DiskState> states = new ArrayList<>();
  private boolean complete;

  private DiskRecord() {}

  /**
   * Reads a record. Needs Linux and a temporary directory, but no FUSE.
   *
   * @throws IOException if the file is no record, or the store did not fit into it
   */
  public static DiskRecord read(Path file) throws IOException {
    DiskRecord record = new DiskRecord();
    try (MappingIterator<TraceEntry> entries = TraceWriter.read(file)) {
      if (entries.hasNextValue() && entries.nextValue().what() instanceof DiskOp.Mount mount) {
        try (Replay replay = new Replay(mount)) {
          while (entries.hasNextValue()) {
            record.add(entries.nextValue(), replay);
          }
        }
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw new IOException(file + " is no record of a disk: " + e.getOriginalMessage(), e);
    }
    if (record.states.isEmpty()) {
      throw new IOException(
          "%s holds no complete store: a record has room for %d MiB."
              .formatted(file, TraceWriter.LIMIT_BYTES >> 20));
    }
    return record;
  }

  private void add(TraceEntry entry, Replay replay) throws IOException {
    DiskEvent event = states.isEmpty() ? null : event(entry.nanos(), entry.what(), replay);
    replay.apply(entry.what(), events.size());
    complete = entry.what() instanceof DiskOp.End;
    if (event != null) {
      events.add(event);
    }
    if (event != null || entry.what() instanceof DiskOp.Begin) {
      states.add(replay.state());
    }
  }

  private static @Nullable DiskEvent event(long nanos, DiskOp operation, Replay replay)
      throws IOException {
    return switch (operation) {
      case DiskOp.Mount _, DiskOp.Begin _, DiskOp.End _, DiskOp.Forget _ -> null;
      case DiskOp.Mark o -> new DiskEvent(nanos, EventType.MARK, "", o.label(), 0, 0);
      case DiskOp.Make o -> plain(nanos, EventType.CREATE, replay.path(o.directory(), o.name()));
      case DiskOp.Link o -> plain(nanos, EventType.LINK, replay.path(o.directory(), o.name()));
      case DiskOp.Remove o -> plain(nanos, EventType.REMOVE, replay.path(o.directory(), o.name()));
      case DiskOp.Rename o -> {
        String from = replay.path(o.from(), o.fromName());
        yield new DiskEvent(nanos, EventType.RENAME, replay.path(o.to(), o.toName()), from, 0, 0);
      }
      case DiskOp.Write o ->
          new DiskEvent(nanos, EventType.WRITE, replay.path(o.inode()), "", o.offset(), o.length());
      case DiskOp.Allocate o ->
          new DiskEvent(
              nanos, EventType.ALLOCATE, replay.path(o.inode()), "", o.offset(), o.length());
      case DiskOp.SetAttributes(long inode, Long size) ->
          size == null
              ? plain(nanos, EventType.ATTRIBUTES, replay.path(inode))
              : new DiskEvent(nanos, EventType.RESIZE, replay.path(inode), "", size, 0);
      case DiskOp.Close o -> plain(nanos, EventType.CLOSE, replay.path(o.inode()));
      case DiskOp.Sync o -> plain(nanos, EventType.SYNC, replay.path(o.inode()));
      case DiskOp.FailedSync o -> plain(nanos, EventType.FAILED_SYNC, replay.path(o.inode()));
      case DiskOp.SyncAll _ -> plain(nanos, EventType.SYNC, "");
      case DiskOp.AgedCommit _ -> plain(nanos, EventType.WRITE_BACK, "");
      case DiskOp.WriteBack o -> plain(nanos, EventType.WRITE_BACK, replay.path(o.inode()));
    };
  }

  private static DiskEvent plain(long nanos, EventType kind, String path) {
    return new DiskEvent(nanos, kind, path, "", 0, 0);
  }

  /** Returns the events in the order in which they took effect. */
  public List<DiskEvent> events() {
    return Collections.unmodifiableList(events);
  }

  /** Returns false if the record stopped at its limit, so that later events are missing. */
  public boolean complete() {
    return complete;
  }

  /**
   * Returns the disk after so many events.
   *
   * @param point from 0 to the number of events
   */
  public CrashPoint at(int point) {
    return new CrashPoint(point, states.get(point));
  }
}
