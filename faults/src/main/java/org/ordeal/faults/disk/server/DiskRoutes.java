package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.ordeal.faults.disk.Corruption;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.PowerLoss;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The requests of {@link org.ordeal.faults.disk.DiskControl}, however they arrive. Thread-safe. */
final class DiskRoutes {

  private static final Map<String, Object> DONE = Map.of("done", true);

  private final DiskService service;
  private final ObjectMapper json = JsonMapper.builderWithJackson2Defaults().build();

  private record DiskRequest(String method, String path, String body) {}

  DiskRoutes(DiskService service) {
    this.service = service;
  }

  /**
   * Serves a request, and returns its answer as JSON.
   *
   * @throws NoSuchElementException for an unknown path or disk
   * @throws IllegalArgumentException for a request that makes no sense
   */
  String answer(String method, String path, String body) throws IOException {
    DiskRequest request = new DiskRequest(method, path, body);
    return json.writeValueAsString(route(method, path.substring(1).split("/"), request));
  }

  static String reason(Exception e) {
    Throwable cause = e.getCause();
    return cause instanceof IllegalArgumentException && cause.getMessage() != null
        ? cause.getMessage()
        : e.getMessage() == null ? e.toString() : e.getMessage();
  }

  private Object route(String method, String[] path, DiskRequest request) throws IOException {
    String call = method + " " + path[0] + (path.length > 1 ? "/" + path.length : "");
    return switch (call) {
      case "GET version" -> Map.of("service", "ordeal-disk", "pid", ProcessHandle.current().pid());
      case "GET disks" -> service.list();
      case "POST disks" -> service.create(options(body(request)));
      case "POST power-loss" -> service.cut(json.treeToValue(body(request), PowerLoss.class));
      case "POST shutdown" -> {
        service.close();
        yield DONE;
      }
      case "GET disks/2" -> service.disk(path[1]).info();
      case "DELETE disks/2" -> {
        service.unmount(path[1]);
        yield DONE;
      }
      case "GET disks/3", "POST disks/3", "DELETE disks/3" ->
          ofDisk(method, path[1], path[2], request);
      case "GET disks/4", "DELETE disks/4" -> {
        if (!path[2].equals("toxics")) {
          throw noRoute(request);
        }
        MountedDisk disk = service.disk(path[1]);
        yield method.equals("GET")
            ? disk.toxics().evidence(path[3])
            : disk.toxics().remove(path[3]);
      }
      default -> throw noRoute(request);
    };
  }

  private Object ofDisk(String method, String name, String what, DiskRequest request)
      throws IOException {
    MountedDisk disk = service.disk(name);
    return switch (method + " " + what) {
      case "GET toxics" -> disk.toxics().list();
      case "POST toxics" -> {
        DiskToxic toxic = toxic(body(request));
        disk.toxics().add(toxic);
        yield toxic;
      }
      case "GET statistics" -> disk.statistics();
      case "GET evidence" -> disk.toxics().evidence();
      case "POST sync" -> {
        disk.syncAll();
        yield DONE;
      }
      case "POST record" -> {
        Path file = Path.of(body(request).path("file").asString(""));
        if (!file.isAbsolute() || file.normalize().startsWith(disk.options().mountPoint())) {
          throw new IllegalArgumentException("A record needs an absolute path outside its disk.");
        }
        disk.fetchFromKernel();
        disk.volume().record(file);
        yield DONE;
      }
      case "POST marks" -> {
        disk.mark(body(request).path("label").asString(""));
        yield DONE;
      }
      case "DELETE record" -> {
        disk.endRecord();
        yield DONE;
      }
      case "POST snapshots" ->
          Map.of("snapshot", disk.damage().snapshot(body(request).path("path").asString("**")));
      case "POST corruptions" ->
          service.corrupt(name, json.treeToValue(body(request), Corruption.class));
      default -> throw noRoute(request);
    };
  }

  private ObjectNode body(DiskRequest request) {
    JsonNode body = json.readTree(request.body());
    if (body instanceof ObjectNode object) {
      return object;
    }
    throw new IllegalArgumentException("A JSON object was expected.");
  }

  /** Reads the options of a disk; defaults are those of {@link DiskOptions#of}. */
  private DiskOptions options(ObjectNode body) {
    for (String required : List.of("name", "backing", "mountPoint")) {
      if (body.path(required).asString("").isBlank()) {
        throw new IllegalArgumentException("A disk needs " + required + ".");
      }
    }
    DiskOptions defaults =
        DiskOptions.of(
            body.get("name").asString(""),
            json.treeToValue(body.get("backing"), Path.class),
            json.treeToValue(body.get("mountPoint"), Path.class));
    ObjectNode merged = json.valueToTree(defaults);
    merged.setAll(body);
    return json.treeToValue(merged, DiskOptions.class);
  }

  private DiskToxic toxic(ObjectNode body) {
    ObjectNode all = json.createObjectNode().put("stream", "both").put("toxicity", 1.0);
    all.set("name", body.path("type"));
    all.putObject("attributes");
    all.setAll(body);
    return json.treeToValue(all, DiskToxic.class);
  }

  private static NoSuchElementException noRoute(DiskRequest request) {
    return new NoSuchElementException(
        "There is no " + request.method() + " " + request.path() + ".");
  }
}
