package org.ordeal.simulation.net;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.SimulatedThread;

/** A level-triggered selector. A selection looks only at keys that may be ready. */
final class MemorySelector extends AbstractSelector {

  private final Kernel kernel = MemoryNetwork.present().kernel;
  private final Set<SelectionKey> keys = new LinkedHashSet<>();
  private final Set<SelectionKey> selected = new LinkedHashSet<>();
  private final List<MemoryKey> candidates = new ArrayList<>();
  private @Nullable Thread waiter;
  private boolean woken;
  private int registered;

  /** Keys that the present selection has selected, or found ready for more. */
  private int updated;

  /** A channel of this provider. */
  interface SocketHolder {
    MemorySocket held();
  }

  final class MemoryKey extends AbstractSelectionKey {
    private final SelectableChannel channel;
    private final MemorySocket socket;
    private final int number = registered++;
    private int interest;
    private int ready;
    private boolean candidate;

    MemoryKey(SelectableChannel channel, MemorySocket socket) {
      this.channel = channel;
      this.socket = socket;
    }

    private int due() {
      return isValid() ? interest & socket.readyOperations() : 0;
    }

    void changed() {
      if (due() != 0) {
        if (!candidate) {
          candidate = true;
          candidates.add(this);
        }
        LockSupport.unpark(waiter);
      }
    }

    private void requireValid() {
      if (!isValid()) {
        throw new CancelledKeyException();
      }
    }

    @Override
    public SelectableChannel channel() {
      return channel;
    }

    @Override
    public Selector selector() {
      return MemorySelector.this;
    }

    @Override
    public int interestOps() {
      requireValid();
      return interest;
    }

    @Override
    public SelectionKey interestOps(int operations) {
      requireValid();
      interest = operations;
      changed();
      return this;
    }

    @Override
    public int readyOps() {
      requireValid();
      return ready;
    }

    @Override
    public int hashCode() {
      return number; // identity hashes are all equal in a simulation
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other;
    }
  }

  MemorySelector(SelectorProvider provider) {
    super(provider);
  }

  @Override
  protected SelectionKey register(
      AbstractSelectableChannel channel, int operations, Object attachment) {
    requireOpen();
    MemoryKey key = new MemoryKey(channel, ((SocketHolder) channel).held());
    key.attach(attachment);
    keys.add(key);
    key.socket.keys.add(key);
    return key.interestOps(operations);
  }

  private void requireOpen() {
    if (!isOpen()) {
      throw new ClosedSelectorException();
    }
  }

  /** Returns whether a key is ready, even if it was selected before. */
  private boolean scan() {
    if (!cancelledKeys().isEmpty()) {
      cancelledKeys().forEach(key -> remove((MemoryKey) key));
      cancelledKeys().clear();
    }
    int kept = 0;
    for (int i = 0; i < candidates.size(); i++) {
      MemoryKey key = candidates.get(i);
      int due = key.due();
      key.candidate = due != 0;
      if (key.candidate) {
        int known = selected.add(key) ? 0 : key.ready;
        key.ready = known | due;
        updated += key.ready == known ? 0 : 1;
        candidates.set(kept++, key);
      }
    }
    while (candidates.size() > kept) {
      candidates.removeLast();
    }
    return kept > 0;
  }

  private void remove(MemoryKey key) {
    keys.remove(key);
    selected.remove(key);
    key.socket.keys.remove(key);
    deregister(key);
  }

  @Override
  public int select(long timeoutMillis) {
    requireOpen();
    long deadline = kernel.nanos() + Math.min(timeoutMillis, 1L << 40) * 1_000_000;
    updated = 0;
    if (woken || scan()) {
      return scanAfterOthers();
    }
    Thread caller = Thread.currentThread();
    boolean ready = false;
    while (!ready && !woken && !caller.isInterrupted()) {
      long left = deadline - kernel.nanos();
      if (timeoutMillis > 0 && left <= 0) {
        break;
      }
      waiter = caller;
      if (timeoutMillis > 0) {
        LockSupport.parkNanos(left);
      } else {
        LockSupport.park();
      }
      waiter = null;
      ready = scan();
    }
    woken = false;
    return updated;
  }

  @Override
  public int select() {
    return select(0);
  }

  @Override
  public int selectNow() {
    requireOpen();
    updated = 0;
    return scanAfterOthers();
  }

  private int scanAfterOthers() {
    woken = false;
    // A loop over this call must not keep the processor, or the time would stand still.
    SimulatedThread.caller().delay(0);
    scan();
    return updated;
  }

  @Override
  public Selector wakeup() {
    woken = true;
    LockSupport.unpark(waiter);
    return this;
  }

  @Override
  public Set<SelectionKey> keys() {
    requireOpen();
    return Collections.unmodifiableSet(keys);
  }

  @Override
  public Set<SelectionKey> selectedKeys() {
    requireOpen();
    return selected;
  }

  @Override
  protected void implCloseSelector() {
    List.copyOf(keys).forEach(SelectionKey::cancel);
    scan();
    wakeup();
  }
}
