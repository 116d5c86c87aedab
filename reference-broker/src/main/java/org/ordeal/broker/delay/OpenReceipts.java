package org.ordeal.broker.delay;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The places in the timer queue of this leader's recent pops. With them an acknowledgement appends
 * its mark at once, without a search of the key index and without {@link TimedDelivery}'s thread.
 *
 * <p>An offset belongs either to an acknowledgement ({@link #claim}) or to that thread ({@link
 * #withdraw}). A receipt that is not here is ended by that thread. Thread-safe.
 */
final class OpenReceipts {
  /** One takes about 200 bytes. */
  private static final int MAX_RECEIPTS = 32_768;

  private final Map<PopReceipt, Long> offsets = new HashMap<>();
  private final Map<Long, PopReceipt> receipts = new HashMap<>();
  private final Set<Long> claimed = new HashSet<>();
  private long term = -1;
  private long highestWithdrawn = -1;

  private void enter(long present) {
    if (present > term) {
      term = present;
      offsets.clear();
      receipts.clear();
      claimed.clear();
    }
  }

  /** Notes the offset of a receipt that was appended in a term. */
  synchronized void add(long appendedInTerm, PopReceipt receipt, long offset) {
    enter(appendedInTerm);
    // The timer's thread may have seen the message first, and moved it.
    if (appendedInTerm == term
        && offset > highestWithdrawn
        && offsets.size() + claimed.size() < MAX_RECEIPTS
        && offsets.putIfAbsent(receipt, offset) == null) {
      receipts.put(offset, receipt);
    }
  }

  /** Returns the offset that the caller must now mark or {@link #forget}; -1 if it is not known. */
  synchronized long claim(long presentTerm, PopReceipt receipt) {
    enter(presentTerm);
    var offset = offsets.remove(receipt);
    if (offset == null) {
      return -1;
    }
    receipts.remove(offset);
    claimed.add(offset);
    return offset;
  }

  /** Keeps offsets from being claimed, and returns false if one of them is claimed already. */
  synchronized boolean withdraw(long presentTerm, Collection<Long> taken) {
    enter(presentTerm);
    var free = true;
    for (long offset : taken) {
      highestWithdrawn = Math.max(highestWithdrawn, offset);
      offsets.remove(receipts.remove(offset));
      free &= !claimed.contains(offset);
    }
    return free;
  }

  /** Drops an offset whose mark the timer's thread has read, or whose mark was not stored. */
  synchronized void forget(long offset) {
    offsets.remove(receipts.remove(offset));
    claimed.remove(offset);
  }
}
