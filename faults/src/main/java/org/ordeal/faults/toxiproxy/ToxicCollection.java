package org.ordeal.faults.toxiproxy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ordeal.faults.toxiproxy.link.Direction;
import org.ordeal.faults.toxiproxy.link.Toxic;
import org.ordeal.faults.toxiproxy.link.Toxic.ToxicSettings;
import org.ordeal.faults.toxiproxy.link.ToxicType;
import tools.jackson.databind.JsonNode;

/**
 * The toxics of one proxy, in the order in which they were added, for each direction.
 *
 * <p>Changes are made under a lock, one after the other, and are active on every open connection
 * when the method returns. Event loops read the current list without a lock.
 */
final class ToxicCollection {
  private final Proxy proxy;
  private final List<Toxic> toxics = new CopyOnWriteArrayList<>();

  ToxicCollection(Proxy proxy) {
    this.proxy = proxy;
  }

  /** The toxics of one direction; an immutable list. */
  List<Toxic> chain(Direction direction) {
    return toxics.stream().filter(toxic -> toxic.direction() == direction).toList();
  }

  /** All toxics, upstream before downstream. */
  List<Toxic> all() {
    return toxics.stream().sorted(Comparator.comparing(Toxic::direction)).toList();
  }

  /**
   * Returns whether a {@code reset_peer} is among them: connections opened now will close with RST.
   */
  boolean resetsPeers() {
    return toxics.stream().anyMatch(toxic -> toxic.type() == ToxicType.RESET_PEER);
  }

  Toxic get(String name) throws ApiException {
    return find(name).orElseThrow(() -> new ApiException(404, "toxic not found"));
  }

  synchronized Toxic add(JsonNode body) throws ApiException {
    String stream = RequestBodies.text(body, "stream", Direction.DOWNSTREAM.label());
    String invalid = "stream was invalid, can be either upstream or downstream";
    Direction direction = Direction.parse(stream).orElseThrow(() -> new ApiException(400, invalid));
    String label = RequestBodies.text(body, "type", "");
    ToxicType type =
        ToxicType.parse(label).orElseThrow(() -> new ApiException(400, "invalid toxic type"));
    String given = RequestBodies.text(body, "name", "");
    String name = given.isEmpty() ? label + "_" + stream : given;
    if (find(name).isPresent()) {
      throw new ApiException(409, "toxic already exists");
    }
    ToxicSettings defaults = new ToxicSettings(1, new long[type.attributes().size()]);
    Toxic toxic =
        new Toxic(name, type, stream, direction, RequestBodies.settings(body, type, defaults));
    toxics.add(toxic);
    proxy.changeLinks(direction, link -> link.add(toxic));
    return toxic;
  }

  synchronized Toxic update(String name, JsonNode body) throws ApiException {
    Toxic toxic = get(name);
    toxic.change(RequestBodies.settings(body, toxic.type(), toxic.settings()));
    proxy.changeLinks(toxic.direction(), link -> link.update(toxic));
    return toxic;
  }

  synchronized void remove(String name) throws ApiException {
    remove(get(name));
  }

  /** Removes all toxics. */
  synchronized void reset() {
    all().forEach(this::remove);
  }

  private void remove(Toxic toxic) {
    toxics.remove(toxic);
    proxy.changeLinks(toxic.direction(), link -> link.remove(toxic));
  }

  private Optional<Toxic> find(String name) {
    return toxics.stream().filter(toxic -> toxic.name().equals(name)).findFirst();
  }
}
