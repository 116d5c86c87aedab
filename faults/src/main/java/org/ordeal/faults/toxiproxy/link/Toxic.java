package org.ordeal.faults.toxiproxy.link;

import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One toxic of one proxy.
 *
 * <p>Identity matters: a stage on a link belongs to one toxic object for as long as both live,
 * while the toxic's settings may change. Settings are replaced as a whole, under the lock of the
 * {@code ToxicCollection}, and read by event loops.
 */
public final class Toxic {
  private final String name;
  private final ToxicType type;
  private final String stream;
  private final Direction direction;
  private volatile ToxicSettings settings;

  public Toxic(
      String name, ToxicType type, String stream, Direction direction, ToxicSettings settings) {
    this.name = name;
    this.type = type;
    this.stream = stream;
    this.direction = direction;
    this.settings = settings;
  }

  /**
   * Changeable settings of a toxic.
   *
   * @param toxicity the share of connections it acts on, from 0 to 1
   * @param attributes values in the order of {@link ToxicType#attributes()}; not to be changed
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared, never handed out
  public record ToxicSettings(float toxicity, long[] attributes) {}

  public String name() {
    return name;
  }

  public ToxicType type() {
    return type;
  }

  public Direction direction() {
    return direction;
  }

  public ToxicSettings settings() {
    return settings;
  }

  public void change(ToxicSettings changed) {
    settings = changed;
  }

  /**
   * Returns the behaviour of a stage of this toxic: the toxic's own, or none where its toxicity
   * spares the connection.
   */
  StageBehaviour roll(ToxicStage stage) {
    ToxicSettings current = settings;
    return ThreadLocalRandom.current().nextFloat() < current.toxicity()
        ? type.behave(stage, current.attributes())
        : new StageBehaviour(stage);
  }

  public ObjectNode json() {
    ToxicSettings current = settings;
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ObjectNode attributes = json.putObject("attributes");
    for (int i = 0; i < current.attributes().length; i++) {
      attributes.put(type.attributes().get(i), current.attributes()[i]);
    }
    json.put("name", name).put("type", type.label()).put("stream", stream);
    return json.put("toxicity", current.toxicity());
  }
}
