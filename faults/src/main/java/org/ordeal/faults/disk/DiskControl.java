package org.ordeal.faults.disk;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.control.ControlSecret;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Commands the disks of one daemon. Thread-safe. Every method throws {@link DiskException} if the
 * daemon refuses (an unknown disk, a mount that fails) or is gone; the message is a sentence that
 * names what to do.
 *
 * <p>Over HTTP on loopback, JSON in and out:
 *
 * <pre>
 * GET    /version                        GET    /disks
 * POST   /disks                          GET    /disks/D          DELETE /disks/D      (unmount)
 * GET    /disks/D/toxics                 POST   /disks/D/toxics
 * GET    /disks/D/toxics/T  (evidence)   DELETE /disks/D/toxics/T (evidence)
 * GET    /disks/D/statistics             GET    /disks/D/evidence (removed toxics too)
 * POST   /disks/D/sync
 * POST   /disks/D/snapshots              POST   /disks/D/corruptions
 * POST   /disks/D/record                 POST   /disks/D/marks    DELETE /disks/D/record
 * POST   /power-loss                     POST   /shutdown
 * </pre>
 *
 * <p>Every request carries the daemon's {@linkplain org.ordeal.faults.disk.control.ControlSecret
 * secret}; any other is refused.
 */
public class DiskControl implements AutoCloseable {

  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private final DiskTransport transport;

  /** Carries one request, and returns the body of its answer. A request may have an empty body. */
  @FunctionalInterface
  public interface DiskTransport {
    String send(String method, String path, String body) throws DiskException;
  }

  public DiskControl(DiskTransport transport) {
    this.transport = transport;
  }

  /**
   * A control for the daemon at an address such as {@code http://127.0.0.1:7777}; does not connect
   * yet.
   *
   * @param secret that the daemon at this address has made
   */
  public DiskControl(URI address, ControlSecret secret) {
    this(new HttpDiskTransport(address, secret));
  }

  /** Returns where the daemon listens; only for a control that was made for an address. */
  public URI address() {
    return ((HttpDiskTransport) transport).address();
  }

  /** Creates and mounts a disk. It serves when this returns. */
  public DiskInfo create(DiskOptions options) throws DiskException {
    return read(call("POST", "/disks", options), DiskInfo.class);
  }

  /** All mounted disks, by name. */
  public List<DiskInfo> list() throws DiskException {
    return List.of(read(call("GET", "/disks", null), DiskInfo[].class));
  }

  /** One disk. */
  public DiskInfo disk(String disk) throws DiskException {
    return read(call("GET", at(disk), null), DiskInfo.class);
  }

  /** Activates a fault; it is active when this returns. */
  public DiskToxic addToxic(String disk, DiskToxic toxic) throws DiskException {
    return read(call("POST", at(disk) + "/toxics", toxic), DiskToxic.class);
  }

  /** Removes a fault. Operations that it holds back go on. */
  public ToxicEvidence removeToxic(String disk, String toxic) throws DiskException {
    return read(call("DELETE", at(disk) + "/toxics/" + encode(toxic), null), ToxicEvidence.class);
  }

  /** Returns the evidence of an active fault so far. */
  public ToxicEvidence evidence(String disk, String toxic) throws DiskException {
    return read(call("GET", at(disk) + "/toxics/" + encode(toxic), null), ToxicEvidence.class);
  }

  /** Returns the evidence of each fault since the mount, removed ones included, oldest first. */
  public List<ToxicEvidence> evidence(String disk) throws DiskException {
    return List.of(read(call("GET", at(disk) + "/evidence", null), ToxicEvidence[].class));
  }

  /**
   * Cuts the power of several disks in one instant. The disks stay mounted and show their durable
   * state.
   */
  public PowerLossReport powerLoss(PowerLoss cut) throws DiskException {
    return read(call("POST", "/power-loss", cut), PowerLossReport.class);
  }

  /**
   * Keeps a copy of the durable state of the files that match a glob, for a {@link
   * Corruption.StaleRestore}.
   */
  public String snapshot(String disk, String path) throws DiskException {
    return read(call("POST", at(disk) + "/snapshots", Map.of("path", path)), JsonNode.class)
        .path("snapshot")
        .asString("");
  }

  /** Damages durable files once. */
  public CorruptionReport corrupt(String disk, Corruption corruption) throws DiskException {
    return read(call("POST", at(disk) + "/corruptions", corruption), CorruptionReport.class);
  }

  /** Counters. */
  public DiskStatistics statistics(String disk) throws DiskException {
    return read(call("GET", at(disk) + "/statistics", null), DiskStatistics.class);
  }

  /**
   * Makes everything that the disk was handed durable. Dirty pages of memory maps stay with the
   * kernel.
   */
  public void sync(String disk) throws DiskException {
    call("POST", at(disk) + "/sync", null);
  }

  /**
   * Makes the store durable, copies it into a new file, and records every later operation there,
   * for {@code DiskRecord}. Operations then run one at a time, and each sync first fetches the
   * dirty pages of other files' memory maps. A power loss, damage and unmounting end the record.
   */
  public void record(String disk, Path file) throws DiskException {
    call("POST", at(disk) + "/record", Map.of("file", file.toAbsolutePath().toString()));
  }

  /**
   * Adds a mark to the record, such as an acknowledgement. All that programs have stored into
   * memory maps is recorded before it, but does not become durable. Before Linux 6.16, a page may
   * be recorded after it.
   */
  public void mark(String disk, String label) throws DiskException {
    call("POST", at(disk) + "/marks", Map.of("label", label));
  }

  /** Ends the record, if there is one; it can be read when this returns. */
  public void endRecord(String disk) throws DiskException {
    call("DELETE", at(disk) + "/record", null);
  }

  /** Heals, makes everything durable, unmounts; lazily if processes still hold files open. */
  public void unmount(String disk) throws DiskException {
    call("DELETE", at(disk), null);
  }

  /** Unmounts every disk and ends the daemon. */
  public void shutdown() throws DiskException {
    call("POST", "/shutdown", null);
  }

  /** Gives back the connection; the daemon goes on. */
  @Override
  public void close() {
    if (transport instanceof HttpDiskTransport http) {
      http.close();
    }
  }

  private static String at(String disk) {
    return "/disks/" + encode(disk);
  }

  private static String encode(String segment) {
    return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Sends one request, and returns the body of its answer. */
  public String call(String method, String path, @Nullable Object body) throws DiskException {
    try {
      return transport.send(method, path, body == null ? "" : JSON.writeValueAsString(body));
    } catch (JacksonException e) {
      throw new DiskException("A request to the disks could not be written: " + e, e);
    }
  }

  private <T> T read(String body, Class<T> type) throws DiskException {
    try {
      return JSON.readValue(body, type);
    } catch (JacksonException e) {
      throw new DiskException("The disk daemon's answer could not be read: " + body, e);
    }
  }
}
