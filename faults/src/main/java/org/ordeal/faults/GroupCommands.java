package org.ordeal.faults;

import java.util.Map;

/**
 * Commands by which an operator changes who leads a broker group and who belongs to it. Safe for
 * use by several threads. Each returns when the group says that it is done, and throws {@link
 * FaultException} with the group's own words where it refuses.
 */
public interface GroupCommands {

  /** Has a leader hand over to another member. */
  void transferLeadership(PlannedNode leader, PlannedNode successor) throws FaultException;

  /** Returns whether members can be removed and added while the group runs. */
  default boolean changesMembers() {
    return false;
  }

  /** The members of a group as its leader knows them: addresses by name. */
  default Map<String, String> members(PlannedNode leader) throws FaultException {
    throw new FaultException("This group has no command that lists its members.");
  }

  /** Removes a member, which goes on running. */
  default void remove(PlannedNode leader, PlannedNode member) throws FaultException {
    throw new FaultException("This group has no command that removes a member.");
  }

  /**
   * Adds a member that runs; returns once it has caught up.
   *
   * @param address as {@link #members} gave it
   */
  default void add(PlannedNode leader, PlannedNode member, String address) throws FaultException {
    throw new FaultException("This group has no command that adds a member.");
  }
}
