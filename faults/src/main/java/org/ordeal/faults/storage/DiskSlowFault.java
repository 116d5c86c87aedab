package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.SLOWS_DISK;

import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.history.FaultTraits;

/** {@code disk-slow}: reads and writes share a bandwidth. */
public final class DiskSlowFault extends ToxicFault {

  public DiskSlowFault() {
    super(
        "disk-slow",
        "limits the bandwidth of disks",
        FaultTraits.of(SLOWS_DISK).worded("The disk of {nodes} was disturbed ({fault}) {during}."),
        Attribute.number("rate_kbps", "bandwidth in KB/s", 1_000, 1, 10_000_000),
        operation(
            "which operation shares the bandwidth: reads and writes, or one", "write", "read"),
        PATH);
  }

  @Override
  DiskToxic toxic(String name, Map<String, Object> attributes) {
    return aimed(DiskToxic.slow(name, Attribute.longValue(attributes, "rate_kbps")), attributes);
  }
}
