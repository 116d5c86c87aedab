package org.ordeal.faults;

/** Requirement of a fault on the environment that it is injected into. */
public enum FaultRequirement {
  PROCESS("nodes that can be killed, frozen and started"),
  NETWORK("a proxy on every link"),
  DISK("a fault disk under every broker"),
  DISK_LINK("a fault disk under every broker, and a proxy before its storage"),
  CLOCK("a clock of its own for every node"),
  COMMANDS("broker groups that take commands"),
  THREADS("control of single threads (--runtime simulation)"),
  LOAD("a load that Ordeal makes"),
  UPGRADE("nodes that can change their version (--runtime process)");

  private final String text;

  FaultRequirement(String text) {
    this.text = text;
  }

  /** Returns what is required, as a noun phrase for messages. */
  public String describe() {
    return text;
  }
}
