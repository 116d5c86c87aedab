package org.ordeal.faults.toxiproxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ordeal.faults.toxiproxy.link.Direction;
import org.ordeal.faults.toxiproxy.link.Toxic;
import org.ordeal.faults.toxiproxy.link.ToxicLink;
import org.ordeal.faults.toxiproxy.link.ToxicType;

/**
 * The toxics of one proxy, in the order in which they were added, for each direction.
 *
 * <p>Changes are made under a lock, one after the other, and are active on every open connection
 * when the method returns. Event loops read the current lists without a lock.
 */
final class ToxicCollection {
  private final LinkChanger links;
  private volatile Map<Direction, List<Toxic>> chains =
      Map.of(Direction.UPSTREAM, List.of(), Direction.DOWNSTREAM, List.of());

  ToxicCollection(LinkChanger links) {
    this.links = links;
  }

  /** Applies a change to every link of a direction and waits until all have made it. */
  interface LinkChanger {
    void changeLinks(Direction direction, Consumer<ToxicLink> change);
  }

  /** The toxics of one direction; an immutable list. */
  List<Toxic> chain(Direction direction) {
    return chains.getOrDefault(direction, List.of());
  }

  /** All toxics, upstream before downstream. */
  List<Toxic> all() {
    List<Toxic> all = new ArrayList<>();
    for (Direction direction : Direction.values()) {
      all.addAll(chain(direction));
    }
    return all;
  }

  /**
   * Returns whether a {@code reset_peer} is among them: connections opened now will close with RST.
   */
  boolean resetsPeers() {
    return all().stream().anyMatch(toxic -> toxic.type() == ToxicType.RESET_PEER);
  }

  Toxic get(String name) throws ApiException {
    return find(name).orElseThrow(ApiException::toxicNotFound);
  }

  synchronized Toxic add(JsonNode body) throws ApiException {
    String stream = RequestBodies.text(body, "stream", Direction.DOWNSTREAM.label());
    Direction direction = Direction.parse(stream).orElseThrow(ApiException::invalidStream);
    String label = RequestBodies.text(body, "type", "");
    ToxicType type = ToxicType.parse(label).orElseThrow(ApiException::invalidToxicType);
    String given = RequestBodies.text(body, "name", "");
    String name = given.isEmpty() ? label + "_" + stream : given;
    if (find(name).isPresent()) {
      throw ApiException.toxicAlreadyExists();
    }
    Toxic.Settings defaults = new Toxic.Settings(1, new long[type.attributes().size()]);
    Toxic toxic =
        new Toxic(name, type, stream, direction, RequestBodies.settings(body, type, defaults));
    List<Toxic> longer = new ArrayList<>(chain(direction));
    longer.add(toxic);
    replace(direction, longer);
    links.changeLinks(direction, link -> link.add(toxic));
    return toxic;
  }

  synchronized Toxic update(String name, JsonNode body) throws ApiException {
    Toxic toxic = get(name);
    toxic.change(RequestBodies.settings(body, toxic.type(), toxic.settings()));
    links.changeLinks(toxic.direction(), link -> link.update(toxic));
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
    List<Toxic> shorter = new ArrayList<>(chain(toxic.direction()));
    shorter.remove(toxic);
    replace(toxic.direction(), shorter);
    links.changeLinks(toxic.direction(), link -> link.remove(toxic));
  }

  private void replace(Direction direction, List<Toxic> chain) {
    Map<Direction, List<Toxic>> changed = new EnumMap<>(chains);
    changed.put(direction, List.copyOf(chain));
    chains = changed;
  }

  private Optional<Toxic> find(String name) {
    return all().stream().filter(toxic -> toxic.name().equals(name)).findFirst();
  }
}
