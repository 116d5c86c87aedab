package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.disk.Corruption;
import org.ordeal.faults.disk.Corruption.BitFlip;
import org.ordeal.history.FaultTraits;

/** {@code bit-flip}: bits of files change at rest. */
public final class BitFlipFault extends DamageFault {

  public BitFlipFault() {
    super(
        "bit-flip",
        "kills nodes, flips bits in their files, and starts them when healed",
        FaultTraits.of(ENDS_PROCESS, DAMAGES_FILES)
            .worded("Files of {nodes} were damaged ({fault}) {at}."),
        Attribute.number("bits", "how many bits of each file", 1, 1, 4096),
        PATH);
  }

  @Override
  Corruption corruption(Map<String, Object> attributes, @Nullable String prepared, long seed) {
    return new BitFlip(
        word(attributes, PATH.name()), (int) Attribute.longValue(attributes, "bits"), seed);
  }
}
