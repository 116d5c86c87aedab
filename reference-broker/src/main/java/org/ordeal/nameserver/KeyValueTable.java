package org.ordeal.nameserver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.store.FileSystemDisk;
import tools.jackson.databind.exc.JsonNodeException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Operators' settings by namespace and key, kept in a JSON file as Apache's NameServer keeps them.
 * A change is on disk (written aside, forced, renamed, directory forced) before it is answered.
 * Thread-safe.
 */
final class KeyValueTable {
  static final String ORDER_TOPICS = "ORDER_TOPIC_CONFIG";

  /** Largest size of the file. */
  static final int MAX_BYTES = 1 << 20;

  private final Path file;

  /** Replaced by each change, so that readers may keep parts of it. */
  private volatile ObjectNode namespaces;

  /**
   * @throws IOException when the file is there but cannot be read
   */
  KeyValueTable(Path file) throws IOException {
    this.file = file.toAbsolutePath();
    try {
      namespaces = Bodies.read(Files.readAllBytes(file)).withObjectProperty("configTable");
    } catch (NoSuchFileException e) {
      namespaces = Bodies.object();
    } catch (BadRequestException | JsonNodeException e) {
      throw new IOException(
          "The key-value file %s cannot be read: %s Repair or remove it."
              .formatted(file, e.getMessage()),
          e);
    }
  }

  @Nullable String get(String namespace, String key) {
    return namespaces.path(namespace).path(key).asString(null);
  }

  synchronized void put(String namespace, String key, String value)
      throws IOException, BadRequestException {
    var changed = namespaces.deepCopy();
    changed.withObjectProperty(namespace).put(key, value);
    if (Bodies.write(changed).length > MAX_BYTES) {
      throw new BadRequestException(ResponseCode.SYSTEM_BUSY, "Too many keys and values.");
    }
    save(changed);
  }

  synchronized void delete(String namespace, String key) throws IOException {
    var changed = namespaces.deepCopy();
    if (changed.get(namespace) instanceof ObjectNode values && values.remove(key) != null) {
      save(changed);
    }
  }

  /** {@code {"table":{..}}} of a namespace, null where nothing was set. */
  @Nullable ObjectNode namespace(String namespace) {
    var values = namespaces.get(namespace);
    return values == null ? null : Bodies.object().set("table", values);
  }

  private void save(ObjectNode changed) throws IOException {
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    new FileSystemDisk().replace(file, Bodies.write(Bodies.object().set("configTable", changed)));
    namespaces = changed;
  }
}
