package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.disk.Corruption;
import org.ordeal.history.FaultTraits;

/** {@code truncate}: files lose their tail at rest. */
public final class TruncateFault extends DamageFault {

  public TruncateFault() {
    super(
        "truncate",
        "kills nodes, truncates the data in their files, and starts them when healed",
        FaultTraits.of(ENDS_PROCESS, DAMAGES_FILES)
            .worded("Files of {nodes} were damaged ({fault}) {at}."),
        Attribute.number("bytes", "how many bytes of data each file loses", 4096, 1, 1L << 40),
        PATH);
  }

  @Override
  Corruption corruption(Map<String, Object> attributes, @Nullable String prepared, long seed) {
    return new Corruption.Truncate(
        word(attributes, PATH.name()), Attribute.longValue(attributes, "bytes"));
  }
}
