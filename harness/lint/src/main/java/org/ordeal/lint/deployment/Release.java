package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;

/**
 * The release of RocketMQ that reads the files, and how it reads them.
 *
 * @param version such as {@code 5.1.0}; empty for any, which reads as strictly as the strictest
 */
public record Release(KnownKeys keys, String version) {

  /** First release whose {@code MixAll.properties2Object} trims text. */
  private static final String TRIMS_SINCE = "5.2.0";

  public SystemTraits traits() {
    return SystemTraits.apache("Apache RocketMQ", version);
  }

  /** Returns the configuration of a broker in a topology, as this release reads its file. */
  public Configuration configuration(PropertyLines file, Topology topology) {
    Map<String, String> properties = new TreeMap<>(withoutUnknownKeys(file).properties());
    if (topology == Topology.SYNC_MASTER && version.startsWith("4.")) {
      properties.put("inSyncReplicas", "2"); // 4.x has no such key, and always waits.
    }
    return Configuration.of(topology, properties);
  }

  /** Returns a file without the blanks that this release removes. */
  PropertyLines trimmed(PropertyLines file) {
    return with(file, file.entries().stream().map(entry -> trimmed(file, entry)).toList());
  }

  private Property trimmed(PropertyLines file, Property entry) {
    KnownKeys.Key key = keys.key(file.kind(), entry.key());
    return key != null
            && key.type() == KnownKeys.Type.TEXT
            && !keys.isBefore(version.isEmpty() ? key.since() : version, TRIMS_SINCE)
        ? new Property(entry.file(), entry.line(), entry.key(), entry.value().trim())
        : entry;
  }

  /** Returns a file without misspelt keys, odd blanks, and comments behind its values. */
  public PropertyLines corrected(PropertyLines file) {
    List<Property> meant = new ArrayList<>();
    for (Property line : file.entries()) {
      String typed = OddCharacters.removeFrom(line.key());
      boolean known = keys.knows(file.kind(), typed) && heeds(file, line);
      String key = known ? typed : keys.nearest(file.kind(), typed, version).orElse(typed);
      String value = OddCharacters.removeFrom(line.value()).replaceFirst("\\s(#|//).*", "").trim();
      meant.add(new Property(line.file(), line.line(), key, value));
    }
    return with(file, meant);
  }

  /** Returns a file without the keys that only other releases know. */
  public PropertyLines withoutUnknownKeys(PropertyLines file) {
    return with(file, file.entries().stream().filter(entry -> heeds(file, entry)).toList());
  }

  private boolean heeds(PropertyLines file, Property entry) {
    KnownKeys.Key key = keys.key(file.kind(), entry.key());
    boolean spelt = KnownKeys.spelling(version, entry.key()).equals(entry.key());
    return version.isEmpty() || key == null || (spelt && !keys.lacks(version, key));
  }

  private static PropertyLines with(PropertyLines file, List<Property> entries) {
    return new PropertyLines(file.name(), file.kind(), entries, file.comments(), file.pods());
  }
}
