package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;

import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.history.FaultTraits;

/** {@code disk-full}: what needs new space fails with ENOSPC. */
public final class DiskFullFault extends ToxicFault {

  public DiskFullFault() {
    super(
        "disk-full",
        "fills disks, so that nothing more can be allocated",
        FaultTraits.of(FILLS_DISK).worded("The disk of {nodes} was full {during}."),
        Attribute.number("free_bytes", "what may still be allocated", 0, 0, 1L << 40),
        PATH);
  }

  @Override
  DiskToxic toxic(String name, Map<String, Object> attributes) {
    return DiskToxic.full(name, Attribute.longValue(attributes, "free_bytes"));
  }
}
