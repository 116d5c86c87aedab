package org.ordeal.faults.disk.crash;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.crash.DiskEvent.Kind;
import org.ordeal.faults.disk.trace.DiskState;
import org.ordeal.faults.disk.trace.Operation;
import org.ordeal.faults.disk.trace.Recorder;
import org.ordeal.faults.disk.volume.Replay;

/**
 * What {@link org.ordeal.faults.disk.DiskControl#record} has recorded, replayed once. It needs at
 * most about twice {@link Recorder#LIMIT_BYTES} of heap. Immutable.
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
    try (MappingIterator<Recorder.Entry> entries = Recorder.read(file)) {
      if (entries.hasNextValue() && entries.nextValue().what() instanceof Operation.Mount mount) {
        try (Replay replay = new Replay(mount)) {
          while (entries.hasNextValue()) {
            record.add(entries.nextValue(), replay);
          }
        }
      }
    } catch (JsonProcessingException e) {
      throw new IOException(file + " is no record of a disk: " + e.getOriginalMessage(), e);
    }
    if (record.states.isEmpty()) {
      throw new IOException(
          "%s holds no complete store: a record has room for %d MiB."
              .formatted(file, Recorder.LIMIT_BYTES >> 20));
    }
    return record;
  }

  private void add(Recorder.Entry entry, Replay replay) throws IOException {
    DiskEvent event = states.isEmpty() ? null : event(entry.nanos(), entry.what(), replay);
    replay.apply(entry.what(), events.size());
    complete = entry.what() instanceof Operation.End;
    if (event != null) {
      events.add(event);
    }
    if (event != null || entry.what() instanceof Operation.Begin) {
      states.add(replay.state());
    }
  }

  private static @Nullable DiskEvent event(long nanos, Operation operation, Replay replay)
      throws IOException {
    return switch (operation) {
      case Operation.Mount _, Operation.Begin _, Operation.End _, Operation.Forget _ -> null;
      case Operation.Mark o -> new DiskEvent(nanos, Kind.MARK, "", o.label(), 0, 0);
      case Operation.Make o -> plain(nanos, Kind.CREATE, replay.path(o.directory(), o.name()));
      case Operation.Link o -> plain(nanos, Kind.LINK, replay.path(o.directory(), o.name()));
      case Operation.Remove o -> plain(nanos, Kind.REMOVE, replay.path(o.directory(), o.name()));
      case Operation.Rename o -> {
        String from = replay.path(o.from(), o.fromName());
        yield new DiskEvent(nanos, Kind.RENAME, replay.path(o.to(), o.toName()), from, 0, 0);
      }
      case Operation.Write o ->
          new DiskEvent(nanos, Kind.WRITE, replay.path(o.inode()), "", o.offset(), o.length());
      case Operation.Allocate o ->
          new DiskEvent(nanos, Kind.ALLOCATE, replay.path(o.inode()), "", o.offset(), o.length());
      case Operation.SetAttributes(long inode, Long size) ->
          size == null
              ? plain(nanos, Kind.ATTRIBUTES, replay.path(inode))
              : new DiskEvent(nanos, Kind.RESIZE, replay.path(inode), "", size, 0);
      case Operation.Close o -> plain(nanos, Kind.CLOSE, replay.path(o.inode()));
      case Operation.Sync o -> plain(nanos, Kind.SYNC, replay.path(o.inode()));
      case Operation.FailedSync o -> plain(nanos, Kind.FAILED_SYNC, replay.path(o.inode()));
      case Operation.SyncAll _ -> plain(nanos, Kind.SYNC, "");
      case Operation.AgedCommit _ -> plain(nanos, Kind.WRITE_BACK, "");
      case Operation.WriteBack o -> plain(nanos, Kind.WRITE_BACK, replay.path(o.inode()));
    };
  }

  private static DiskEvent plain(long nanos, Kind kind, String path) {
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
